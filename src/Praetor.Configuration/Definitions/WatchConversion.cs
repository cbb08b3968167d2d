using System.Globalization;
using Praetor.Foundation.Decoding;
using Praetor.Foundation.Hcl;
using Praetor.Foundation.Network;
using Praetor.Foundation.Text;
using Praetor.Model.Watches;

namespace Praetor.Configuration.Definitions;

/// <summary>Reads the <c>watches</c> of files.</summary>
internal static class WatchConversion
{
    /// <summary>
    /// Converts the usable watches. An invalid watch adds a problem, and a watch that cannot run adds a warning.
    /// </summary>
    public static IReadOnlyList<WatchDefinition> ToDefinitions(
        IReadOnlyList<ObjectNode> watches,
        List<ConfigProblem> problems,
        List<string> warnings
    )
    {
        var definitions = new List<WatchDefinition>();
        for (var at = 0; at < watches.Count; at++)
        {
            var parameters = new WatchParameters(UntypedValue.Map(watches[at]));
            var name = string.Create(CultureInfo.InvariantCulture, $"watches[{at}]");
            if (ToDefinition(parameters, warnings) is not { } definition)
            {
                problems.Add(new($"{name}: {parameters.Fault}", "watches"));
            }
            else if (ValidateHandler(definition) is { } obstacle)
            {
                warnings.Add($"{name} has no effect: {obstacle}");
            }
            else
            {
                definitions.Add(definition);
            }
        }

        return definitions;
    }

    /// <summary>Returns why a watch can never call its handler although Consul accepts it, or null.</summary>
    private static string? ValidateHandler(WatchDefinition watch) =>
        watch switch
        {
            { Webhook: null } => null,
            { Webhook.Url: var url }
                when url.Trim().ToLowerInvariant().Split("://") is not ["http" or "https", _, ..] =>
                "http_handler_config.path must be a URL that begins with http:// or https://",
            { Webhook.Method: var method } when !HttpToken.IsValid(method) =>
                $"http_handler_config.method is not a valid HTTP method: {method}",
            _ => null,
        };

    private static WatchDefinition? ToDefinition(WatchParameters parameters, List<string> warnings)
    {
        var (datacenter, token, stale) = (
            parameters.Text("datacenter"),
            parameters.Text("token"),
            parameters.Truth("stale")
        );
        var (args, line) = (parameters.Texts("args"), parameters.Texts("handler"));
        var webhook = Webhook(parameters, hasCommand: args.Count + line.Count > 0, warnings);
        if (args.Count > 0 && line.Count > 0)
        {
            parameters.Reject("Only one of args and handler are allowed");
        }

        var query = WatchQuery.Read(parameters);
        if (query is { Type: "agent_service", ServiceId: "" })
        {
            parameters.Reject("Must specify a single service_id to watch");
        }

        return query is null || parameters.Fault is not null
            ? null
            : new WatchDefinition
            {
                Query = query,
                Datacenter = datacenter,
                Token = token,
                AllowsStale = stale,
                Command = webhook is null ? [.. args, .. line] : [],
                UsesShell = line.Count > 0,
                Webhook = webhook,
            };
    }

    /// <summary>The URL to call; null if a command is run instead.</summary>
    private static WatchWebhook? Webhook(WatchParameters parameters, bool hasCommand, List<string> warnings)
    {
        var settings = parameters.Inner("http_handler_config");
        switch (parameters.Text("handler_type"))
        {
            case "" or "script":
                if (!hasCommand)
                {
                    parameters.Reject("Must define a watch handler");
                }

                return null;
            case "http" when settings is null:
                parameters.Reject("Handler type 'http' requires 'http_handler_config' to be set");
                return null;
            case "http":
                var webhook = Webhook(settings);
                if (settings.Fault is { } fault)
                {
                    parameters.Reject($"Failed to parse 'http_handler_config': {fault}");
                }

                warnings.AddRange(
                    settings.Names.Select(static it =>
                        $"http_handler_config.{it} of a watch has no effect: the key is unknown or repeated"
                    )
                );
                return webhook;
            case var unknown:
                parameters.Reject($"Handler type '{unknown}' not recognized");
                return null;
        }
    }

    private static WatchWebhook? Webhook(WatchParameters settings)
    {
        // Unlike the other keys of a watch, these keys ignore case in Consul.
        string Spell(string name) => settings.Names.LastOrDefault(it => NameCase.Same(it, name)) ?? name;

        var (path, method, timeout) = (
            settings.Text(Spell("path")),
            settings.Text(Spell("method")),
            settings.Text(Spell("timeout"))
        );
        if (path.Length == 0)
        {
            settings.Reject("Requires 'path' to be set");
            return null;
        }

        var webhook = new WatchWebhook { Url = path };
        if (timeout.Length > 0 && !GoDuration.TryParse(timeout, out _, out var error))
        {
            settings.Reject(error);
        }

        return webhook with
        {
            Method = method.Length > 0 ? method : webhook.Method,
            // As in Consul, 0 selects the default.
            Timeout =
                GoDuration.TryParse(timeout, out var given, out _) && given > GoDuration.Zero
                    ? given.ToTimeout()
                    : webhook.Timeout,
            Headers = Headers(settings, Spell("header")),
            SkipsCertificateCheck = settings.Truth(Spell("tls_skip_verify")),
        };
    }

    private static SortedList<string, IReadOnlyList<string>> Headers(WatchParameters settings, string key)
    {
        var headers = settings.Inner(key);
        var lists = new SortedList<string, IReadOnlyList<string>>(StringComparer.OrdinalIgnoreCase);
        foreach (var name in headers?.Names ?? [])
        {
            lists[name] = [.. lists.GetValueOrDefault(name, []), .. headers!.Texts(name)]; // It has names.
        }

        if (headers?.Fault is { } fault)
        {
            settings.Reject(fault);
        }

        return lists;
    }
}
