using System.Globalization;
using System.Text.Json.Nodes;
using Praetor.Model.Catalog;
using Praetor.Registrator.Containers;

namespace Praetor.Registrator.Services;

/// <summary>The health check that a port's <c>SERVICE_CHECK_</c> settings define.</summary>
/// <param name="Definition">The check in the agent's JSON format. The agent validates the durations.</param>
/// <param name="Result">
/// What to report to the agent, if the check follows the engine's health status; otherwise null.
/// </param>
internal sealed record ServiceCheck(JsonObject Definition, CheckResult? Result)
{
    /// <summary>
    /// How often results are reported again. Their TTL is three times as long, which outlasts a restart of the engine
    /// or of this process.
    /// </summary>
    public static readonly TimeSpan RenewalPeriod = TimeSpan.FromSeconds(30);

    /// <summary>Builds the check, or returns null if the settings define none.</summary>
    /// <param name="exposed">The port inside the container.</param>
    /// <param name="target">Where the agent reaches the service.</param>
    public static ServiceCheck? Build(PortSettings settings, Container container, int exposed, Endpoint target)
    {
        var check = BuildDefinition(settings, container, exposed, target);
        var result = check is null && settings["check_docker"] is not null ? ToResult(container) : null;
        check ??= result is null ? null : new JsonObject { ["TTL"] = $"{(int)RenewalPeriod.TotalSeconds * 3}s" };
        if (check is null)
        {
            return null;
        }

        Set(check, "Interval", check.ContainsKey("TTL") ? null : settings["check_interval"] ?? "10s");
        Set(check, "Timeout", check.First().Key is "HTTP" or "TCP" or "GRPC" ? settings["check_timeout"] : null);
        Set(check, "Status", settings["check_initial_status"]);
        Set(check, "DeregisterCriticalServiceAfter", settings["check_deregister_after"]);
        return new ServiceCheck(check, result);
    }

    private static JsonObject? BuildDefinition(PortSettings settings, Container container, int exposed, Endpoint target)
    {
        if ((Http("http", settings, target) ?? Http("https", settings, target)) is { } http)
        {
            return http;
        }

        if (settings["check_cmd"] is { } command)
        {
            return Command("check-cmd", container.ShortId, FormatNumber(exposed), command);
        }

        if (settings["check_script"] is { } script)
        {
            return Command("/bin/sh", "-c", Expand(script, target));
        }

        if (settings["check_ttl"] is { } ttl)
        {
            return new JsonObject { ["TTL"] = ttl };
        }

        if (settings["check_tcp"] is not null)
        {
            return new JsonObject { ["TCP"] = target.ToString() };
        }

        if (settings["check_grpc"] is not null)
        {
            return Grpc(settings, target);
        }

        return null;
    }

    private static JsonObject? Http(string scheme, PortSettings settings, Endpoint target)
    {
        if (settings[$"check_{scheme}"] is not { } path)
        {
            return null;
        }

        // Without the slash, the path "@host/" would send the agent's request to another host.
        var check = new JsonObject { ["HTTP"] = $"{scheme}://{target}{(path is ['/' or '?', ..] ? "" : "/")}{path}" };
        Set(check, "Method", settings[$"check_{scheme}_method"]);
        return check;
    }

    private static JsonObject Command(params string[] words) =>
        new() { ["ScriptArgs"] = new JsonArray([.. words.Select(static word => (JsonNode)word)]) };

    private static string Expand(string script, Endpoint target) =>
        script
            .Replace("$SERVICE_IP", target.Address, StringComparison.Ordinal)
            .Replace("$SERVICE_PORT", FormatNumber(target.Port), StringComparison.Ordinal);

    private static JsonObject Grpc(PortSettings settings, Endpoint target)
    {
        var check = new JsonObject { ["GRPC"] = target.ToString() };
        if (settings["check_grpc_use_tls"] is not null)
        {
            check["GRPCUseTLS"] = true;
            if (settings["check_tls_skip_verify"] is not null)
            {
                check["TLSSkipVerify"] = true;
            }
        }

        return check;
    }

    private static CheckResult ToResult(Container container) =>
        container.Health switch
        {
            "" => new(HealthStatus.Passing, "The container is running and has no health check"),
            "healthy" => new(HealthStatus.Passing, "The container is healthy"),
            var other => new(HealthStatus.Critical, $"The container is {other}"),
        };

    private static void Set(JsonObject check, string name, string? value)
    {
        if (value is not null)
        {
            check[name] = value;
        }
    }

    private static string FormatNumber(int number) => number.ToString(CultureInfo.InvariantCulture);
}

/// <summary>The status and the output of a TTL check.</summary>
internal sealed record CheckResult(string Status, string Output);

/// <summary>An address and a port, which print as in a URL: an IPv6 address in brackets.</summary>
internal readonly record struct Endpoint(string Address, int Port)
{
    public override string ToString() =>
        Address.Contains(':', StringComparison.Ordinal) ? $"[{Address}]:{Port}" : $"{Address}:{Port}";
}
