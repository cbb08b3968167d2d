using System.Text.Json;
using Praetor.Model.Catalog;
using Praetor.Model.Json;
using Praetor.Model.Services;

namespace Praetor.RestClient.Watches;

/// <summary>
/// Writes instances and checks for watch handlers, in the format of Consul's Go client. That format omits different
/// empty fields than the HTTP API, and has the fields in a different order.
/// </summary>
internal static class WatchedHealth
{
    public static void Write(Utf8JsonWriter json, CheckServiceNode instance)
    {
        json.WriteStartObject();
        json.WritePropertyName("Node");
        (instance.Node ?? new Node()).WriteJson(json);
        json.WritePropertyName("Service");
        ToAgentService(instance.Service ?? new NodeService()).WriteJson(json);
        json.WritePropertyName("Checks");
        JsonWrite.List(json, instance.Checks, Write);
        json.WriteEndObject();
    }

    public static void Write(Utf8JsonWriter json, HealthCheck check)
    {
        json.WriteStartObject();
        json.WriteString("Node", check.Node);
        json.WriteString("CheckID", check.CheckID);
        json.WriteString("Name", check.Name);
        json.WriteString("Status", check.Status);
        json.WriteString("Notes", check.Notes);
        json.WriteString("Output", check.Output);
        json.WriteString("ServiceID", check.ServiceID);
        json.WriteString("ServiceName", check.ServiceName);
        json.WritePropertyName("ServiceTags");
        JsonWrite.List(json, check.ServiceTags, static (to, tag) => to.WriteStringValue(tag));
        json.WriteString("Type", check.Type);
        json.WriteNumber("ExposedPort", check.ExposedPort);
        if (check.PeerName.Length > 0)
        {
            json.WriteString("PeerName", check.PeerName);
        }

        json.WritePropertyName("Definition");
        Write(json, check.Definition);
        json.WriteNumber("CreateIndex", check.CreateIndex);
        json.WriteNumber("ModifyIndex", check.ModifyIndex);
        json.WriteEndObject();
    }

    private static void Write(Utf8JsonWriter json, HealthCheckDefinition definition)
    {
        json.WriteStartObject();
        json.WriteString("Interval", definition.Interval.ToString());
        json.WriteString("Timeout", definition.Timeout.ToString());
        json.WriteString("DeregisterCriticalServiceAfter", definition.DeregisterCriticalServiceAfter.ToString());
        json.WriteString("HTTP", definition.Http);
        json.WritePropertyName("Header");
        JsonWrite.Map(
            json,
            definition.Header,
            static (to, values) => JsonWrite.List(to, values, static (it, value) => it.WriteStringValue(value))
        );
        json.WriteString("Method", definition.Method);
        json.WriteString("Body", definition.Body);
        json.WriteString("TLSServerName", definition.TlsServerName);
        json.WriteBoolean("TLSSkipVerify", definition.TlsSkipVerify);
        json.WriteString("TCP", definition.Tcp);
        json.WriteBoolean("TCPUseTLS", definition.TcpUseTls);
        json.WriteString("UDP", definition.Udp);
        json.WriteString("GRPC", definition.Grpc);
        json.WriteString("OSService", definition.OSService);
        json.WriteBoolean("GRPCUseTLS", definition.GrpcUseTls);
        if (definition.SessionName.Length > 0)
        {
            json.WriteString("SessionName", definition.SessionName);
        }

        json.WriteEndObject();
    }

    private static AgentService ToAgentService(NodeService service) =>
        new()
        {
            Kind = service.Kind,
            ID = service.ID,
            Service = service.Service,
            Tags = service.Tags,
            Meta = service.Meta,
            Port = service.Port,
            Ports = service.Ports,
            Address = service.Address,
            SocketPath = service.SocketPath,
            TaggedAddresses = service.TaggedAddresses,
            Weights = service.Weights ?? Weights.Empty,
            EnableTagOverride = service.EnableTagOverride,
            CreateIndex = service.CreateIndex,
            ModifyIndex = service.ModifyIndex,
            Proxy = AgentServiceProxy.From(service.Proxy),
            Connect = service.Connect,
            PeerName = service.PeerName,
            Locality = service.Locality,
        };
}
