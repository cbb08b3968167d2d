using System.Text;
using System.Text.Json;
using Microsoft.AspNetCore.Http;
using Praetor.Acl.Authorizer;
using Praetor.Foundation.Text;
using Praetor.Foundation.Wire;
using Praetor.Http.Exchanges;
using Praetor.Http.Requests;
using Praetor.Http.Routing;
using Praetor.Http.Serving;
using Praetor.Model.Json;
using Praetor.Model.Operations;
using Praetor.Model.Rpc;

namespace Praetor.Http.Operations;

/// <summary>The configuration of autopilot and the health of the servers: <c>/v1/operator/autopilot/</c>.</summary>
internal sealed class AutopilotEndpoints(ApiSettings settings, ApiAgent agent)
{
    /// <summary>The defaults for fields that a client omits from a new configuration.</summary>
    private static readonly AutopilotConfig Defaults = new()
    {
        CleanupDeadServers = true,
        LastContactThreshold = GoDuration.FromMilliseconds(200),
        MaxTrailingLogs = 250,
        ServerStabilizationTime = GoDuration.FromSeconds(10),
    };

    public IEnumerable<Route> Routes =>
        [
            new(
                "GET PUT /v1/operator/autopilot/configuration",
                Scope.Global,
                $"{Common.Read} cas",
                LargeBodies.Guard(agent, ConfigurationAsync, AclAccess.Write, AclResource.Operator)
            ),
            new("GET /v1/operator/autopilot/health", Scope.Global, "dc", HealthAsync),
            new("GET /v1/operator/autopilot/state", Scope.Global, "dc", StateAsync),
        ];

    private ValueTask ConfigurationAsync(ApiExchange exchange) =>
        HttpMethods.IsPut(exchange.Method) ? SetConfigurationAsync(exchange) : GetConfigurationAsync(exchange);

    private ValueTask GetConfigurationAsync(ApiExchange exchange) =>
        Reads.ReadDirectAsync(
            exchange,
            agent,
            OperatorMethods.AutopilotGetConfiguration,
            static (it, reply) => it.RespondWithJsonAsync(reply)
        );

    private async ValueTask SetConfigurationAsync(ApiExchange exchange)
    {
        var body = await exchange.ReadBodyAsync(settings.BodySizeMax);
        if (body.Bytes is null)
        {
            await exchange.RespondTooLargeAsync(body, settings.BodySizeMax);
            return;
        }

        AutopilotConfig config;
        try
        {
            config = GoJson.Decode(body.Bytes, Defaults);
        }
        catch (JsonFormatException bad)
        {
            await exchange.RespondBadRequestAsync($"Error parsing autopilot config: {bad.Message}");
            return;
        }

        if (FindMistypedDuration(body.Bytes) is { } field)
        {
            await exchange.RespondBadRequestAsync(
                $"Error parsing autopilot config: {field} must be a duration, such as \"10s\""
            );
            return;
        }

        var isConditional = exchange.Query.Has("cas");
        var condition = exchange.Query.Get("cas");
        var index = 0ul;
        if (isConditional && GoNumber.ParseUnsigned(condition, out index) is var fault and not GoNumberFault.None)
        {
            await exchange.RespondBadRequestAsync(
                $"Error parsing cas value: {GoNumber.Describe("ParseUint", condition, fault)}"
            );
            return;
        }

        var request = new AutopilotSetConfigRequest
        {
            Datacenter = ReadOptions.GetDatacenter(exchange.Query, agent.Datacenter),
            Token = exchange.Token,
            // The indexes of the body have no effect.
            Config = config with
            {
                CreateIndex = 0,
                ModifyIndex = index,
            },
            CompareAndSet = isConditional,
        };
        var result = await agent.Server.CallAsync(OperatorMethods.AutopilotSetConfiguration, request, exchange.Aborted);
        await (
            result.TryGet(out var isDone, out var error)
                ? exchange.RespondWithJsonAsync(isDone || !request.CompareAndSet)
                : exchange.RespondWithErrorAsync(error)
        );
    }

    /// <summary>
    /// The decoder of durations skips other JSON types, as Consul does for checks. Here, that would reset the setting.
    /// </summary>
    /// <param name="body">A body that has been decoded without an error.</param>
    private static string? FindMistypedDuration(ReadOnlySpan<byte> body)
    {
        string[] durations =
        [
            nameof(AutopilotConfig.LastContactThreshold),
            nameof(AutopilotConfig.ServerStabilizationTime),
        ];
        var reader = new Utf8JsonReader(
            GoJsonGrammar.FirstValue(body),
            new JsonReaderOptions { MaxDepth = GoJsonGrammar.MaxDepth }
        );
        var isObject = reader.Read() && reader.TokenType == JsonTokenType.StartObject;
        while (isObject && reader.Read() && reader.TokenType == JsonTokenType.PropertyName)
        {
            var name = Encoding.UTF8.GetString(reader.ValueSpan);
            reader.Read();
            if (
                reader.TokenType is not (JsonTokenType.String or JsonTokenType.Number or JsonTokenType.Null)
                && durations.Any(it => NameCase.Same(it, name))
            )
            {
                return name;
            }

            reader.Skip();
        }

        return null;
    }

    private async ValueTask HealthAsync(ApiExchange exchange)
    {
        var result = await agent.Server.CallAsync(
            OperatorMethods.ServerHealth,
            BuildRequest(exchange),
            exchange.Aborted
        );
        await (
            result.TryGet(out var health, out var error)
                ? RespondWithHealthAsync(exchange, health)
                : exchange.RespondWithErrorAsync(error)
        );
    }

    private async ValueTask StateAsync(ApiExchange exchange)
    {
        var result = await agent.Server.CallAsync(
            OperatorMethods.AutopilotState,
            BuildRequest(exchange),
            exchange.Aborted
        );
        await (
            result.TryGet(out var state, out var error)
                ? exchange.RespondWithJsonAsync(AutopilotReport.FromState(state))
                : exchange.RespondWithErrorAsync(error)
        );
    }

    /// <summary>Only the leader knows the health: other options of a read have no effect.</summary>
    private DCSpecificRequest BuildRequest(ApiExchange exchange) =>
        new() { Datacenter = ReadOptions.GetDatacenter(exchange.Query, agent.Datacenter), Token = exchange.Token };

    private static ValueTask RespondWithHealthAsync(ApiExchange exchange, ServerHealthReply health) =>
        health.Healthy
            ? exchange.RespondWithJsonAsync(health, WriteHealth)
            // Consul sends this status as an error response, with the JSON as its text.
            : exchange.RespondWithJsonAsync(
                health,
                WriteHealth,
                StatusCodes.Status429TooManyRequests,
                ApiExchange.PlainText
            );

    private static void WriteHealth(Utf8JsonWriter json, ServerHealthReply health)
    {
        json.WriteStartObject();
        json.WriteBoolean("Healthy", health.Healthy);
        json.WriteNumber("FailureTolerance", health.FailureTolerance);
        json.WriteStartArray("Servers");
        foreach (var server in health.Servers ?? [])
        {
            json.WriteStartObject();
            json.WriteString("ID", server.ID);
            json.WriteString("Name", server.Name);
            json.WriteString("Address", server.Address);
            json.WriteString("SerfStatus", SerfStatusText(server.SerfStatus));
            json.WriteString("Version", server.Version);
            json.WriteBoolean("Leader", server.Leader);
            json.WriteString("LastContact", server.LastContact.ToString());
            json.WriteNumber("LastTerm", server.LastTerm);
            json.WriteNumber("LastIndex", server.LastIndex);
            json.WriteBoolean("Healthy", server.Healthy);
            json.WriteBoolean("Voter", server.Voter);
            json.WriteString("StableSince", Rounded(server.StableSince).ToString());
            json.WriteEndObject();
        }

        json.WriteEndArray();
        json.WriteEndObject();
    }

    /// <summary>To the nearest second, in UTC.</summary>
    private static GoTime Rounded(GoTime time) =>
        new(time.Seconds + (time.Nanoseconds >= 500_000_000 ? 1 : 0), 0, GoTime.Utc);

    private static string SerfStatusText(int status) =>
        status switch
        {
            1 => "alive",
            2 => "leaving",
            3 => "left",
            4 => "failed",
            _ => "none",
        };
}
