using System.Net;
using System.Text.Json;
using Microsoft.AspNetCore.Http;
using Praetor.Acl.Authorizer;
using Praetor.Configuration;
using Praetor.Configuration.Report;
using Praetor.Foundation.Network;
using Praetor.Http.Exchanges;
using Praetor.Http.Requests;
using Praetor.Http.Routing;
using Praetor.Model;
using Praetor.Model.Json;

namespace Praetor.Http.Agent;

/// <summary>The agent itself: its configuration and state, reload, leave and maintenance.</summary>
internal sealed class AgentSelfEndpoints(ApiAgent agent)
{
    /// <summary>The releases of Envoy that go with Consul 1.16, newest first. Newer ones are served too.</summary>
    private static readonly string[] EnvoyVersions = ["1.26.6", "1.25.11", "1.24.12", "1.23.12"];

    private readonly AgentPermissions _permissions = new(agent);

    public IEnumerable<Route> Routes =>
        [
            new("GET /v1/agent/self", Scope.Global, "grpc-ports", SelfAsync),
            // This read can block at a hanging disk, so it must not occupy the slots that all reads share.
            new("GET /v1/agent/host", Scope.Global, "", HostAsync) { Admission = Admission.OwnSlots },
            new("GET /v1/agent/version", Scope.Global, "", VersionAsync),
            new(
                "PUT /v1/agent/maintenance",
                Scope.Global,
                "praetor-agent enable reason",
                IntendedAgent.Only(agent, MaintenanceAsync)
            ),
            new("PUT /v1/agent/reload", Scope.Global, "", ReloadAsync) { Admission = Admission.Exempt },
            new("PUT /v1/agent/leave", Scope.Global, "", LeaveAsync),
        ];

    private async ValueTask SelfAsync(ApiExchange exchange)
    {
        if (exchange.Query.Has("grpc-ports"))
        {
            // This needs no permission. A port scan would show the same, but not that the ports belong to this agent.
            exchange.Headers["X-Praetor-Grpc-Ports"] = DescribeGrpcPorts(exchange.LocalAddress ?? IPAddress.Loopback);
        }

        if (await _permissions.ResolveAsync(exchange) is not { } permissions)
        {
            return;
        }

        if (permissions.Require(AclResource.Agent, AclAccess.Read, agent.NodeName) is { } denial)
        {
            // Each starting proxy requests the gRPC port here with its service's token.
            exchange.IsDenialExpected = permissions.AllowsAny(AclResource.Service, AclAccess.Write);
            await exchange.RespondWithErrorAsync(denial);
            return;
        }

        await exchange.RespondWithJsonAsync(agent, WriteSelf);
    }

    /// <summary>Omits a port that is open only on other addresses, because any program can have it on this address.</summary>
    private string DescribeGrpcPorts(IPAddress local)
    {
        var config = agent.Agent.Config;
        var requiresCertificate = config.Tls.Grpc.VerifiesIncoming ? "true" : "false";
        var isIPv6Node = config.Addresses.IsIPv6Node ? "true" : "false";
        return FormattableString.Invariant(
            $$"""{"Plaintext":{{FindPort(config.Addresses.Grpc)}},"TLS":{{FindPort(config.Addresses.GrpcTls)}},"VerifyIncoming":{{requiresCertificate}},"IPv6Node":{{isIPv6Node}},"Loopback":"{{(local.IsLoopback() ? local : null)}}"}"""
        );

        int FindPort(IEnumerable<ListenAddress> listeners) =>
            listeners
                .Select(static it => it.EndPoint)
                .FirstOrDefault(it => it is not null && (it.Address.IsUnspecified() || it.Address.Equals(local)))
                ?.Port
            ?? -1;
    }

    private async ValueTask HostAsync(ApiExchange exchange)
    {
        if (await _permissions.MayAsync(exchange, AclResource.Operator, AclAccess.Read, ""))
        {
            await exchange.RespondWithJsonAsync(agent.Process, static (json, process) => process.WriteMachine(json));
        }
    }

    private static ValueTask VersionAsync(ApiExchange exchange) =>
        exchange.RespondWithJsonAsync(
            Release.Revision,
            static (json, revision) =>
            {
                json.WriteStartObject();
                json.WriteString("SHA", revision);
                json.WriteString("BuildDate", Release.BuildDate);
                json.WriteString("HumanVersion", Release.ConsulVersion);
                json.WriteString("FIPS", "");
                json.WriteEndObject();
            }
        );

    private async ValueTask MaintenanceAsync(ApiExchange exchange)
    {
        if (AgentRequests.Enable(exchange.Query, out var rejection) is not { } isEnabled)
        {
            await exchange.RespondBadRequestAsync(rejection);
            return;
        }

        if (!await _permissions.MayAsync(exchange, AclResource.Node, AclAccess.Write))
        {
            return;
        }

        await AgentRequests.RespondAsync(
            exchange,
            await agent.Agent.Registrar.SetNodeMaintenanceAsync(
                isEnabled,
                exchange.Query.Get("reason"),
                exchange.PresentedToken,
                exchange.Aborted
            )
        );
    }

    private async ValueTask ReloadAsync(ApiExchange exchange)
    {
        if (!await _permissions.MayAsync(exchange, AclResource.Agent, AclAccess.Write))
        {
            return;
        }

        var fault = await agent.Control.ReloadAsync(exchange.Aborted);
        await (
            fault is null
                ? exchange.RespondAsync(StatusCodes.Status200OK)
                : exchange.RespondWithTextAsync(StatusCodes.Status500InternalServerError, fault)
        );
    }

    private async ValueTask LeaveAsync(ApiExchange exchange)
    {
        if (!await _permissions.MayAsync(exchange, AclResource.Agent, AclAccess.Write))
        {
            return;
        }

        // Respond only after leaving the gossip pools, because the client may then shut down the host. The listener is
        // still open, because the agent's shutdown waits for active requests.
        await agent.Control.LeaveAsync();
        await exchange.RespondAsync(StatusCodes.Status200OK);
    }

    private static void WriteSelf(Utf8JsonWriter json, ApiAgent agent)
    {
        var local = agent.Agent;
        json.WriteStartObject();
        json.WritePropertyName("Config");
        WriteConfig(json, agent);
        json.WritePropertyName("DebugConfig");
        DebugConfig.Write(json, local.Config, local.NodeId);
        json.WritePropertyName("Coord");
        local.Coordinate.WriteJson(json);
        json.WritePropertyName("Member");
        MemberJson.Write(json, local.OwnMember);
        json.WritePropertyName("Stats");
        JsonWrite.Map(
            json,
            AgentStats.Collect(local, agent.Control.ServerStats()),
            static (it, group) => JsonWrite.Map(it, group, static (to, value) => to.WriteStringValue(value))
        );
        json.WritePropertyName("Meta");
        JsonWrite.Map(json, local.LocalNode.Meta, static (it, value) => it.WriteStringValue(value));
        WriteXds(json, local.Config.Ports.Grpc, local.Config.Ports.GrpcTls);
        json.WriteEndObject();
    }

    /// <summary>
    /// Writes the member <c>xDS</c> if the agent has a gRPC port. Nomad runs the first Envoy version in the list.
    /// </summary>
    private static void WriteXds(Utf8JsonWriter json, int plainPort, int tlsPort)
    {
        if (plainPort <= 0 && tlsPort <= 0)
        {
            return;
        }

        json.WriteStartObject("xDS");
        json.WriteStartObject("SupportedProxies");
        json.WriteStartArray("envoy");
        Array.ForEach(EnvoyVersions, json.WriteStringValue);
        json.WriteEndArray();
        json.WriteEndObject();
        json.WriteNumber("Port", tlsPort > 0 ? tlsPort : plainPort);
        json.WriteStartObject("Ports");
        json.WriteNumber("Plaintext", plainPort);
        json.WriteNumber("TLS", tlsPort);
        json.WriteEndObject();
        json.WriteEndObject();
    }

    private static void WriteConfig(Utf8JsonWriter json, ApiAgent agent)
    {
        var node = agent.Agent.Config.Node;
        json.WriteStartObject();
        json.WriteString("Datacenter", node.Datacenter);
        json.WriteString("PrimaryDatacenter", GetPrimaryDatacenter(node));
        json.WriteString("NodeName", node.Name);
        json.WriteString("NodeID", agent.Agent.NodeId);
        json.WriteString("Revision", Release.Revision);
        json.WriteBoolean("Server", node.Server);
        json.WriteString("Version", Release.ConsulVersion);
        json.WriteString("BuildDate", Release.BuildDate);
        json.WriteString("BindAddr", agent.Agent.Config.Addresses.Bind.ToString());
        json.WriteEndObject();
    }

    private static string GetPrimaryDatacenter(NodeConfig node) =>
        node.PrimaryDatacenter.Length > 0 ? node.PrimaryDatacenter : node.Datacenter;
}
