using System.Globalization;
using Praetor.Foundation.Decoding;
using Praetor.Foundation.Hcl;
using Praetor.Foundation.Text;
using Praetor.Model.Watches;

namespace Praetor.Agent.Configuration.Definitions;

/// <summary>Reads the <c>watches</c> of files.</summary>
internal static class WatchConversion
{
    /// <summary>The definitions of all watches. Invalid ones are left out and added to the problems.</summary>
    public static IReadOnlyList<WatchDefinition> ToDefinitions(
        IReadOnlyList<ObjectNode> watches,
        List<ConfigProblem> problems
    )
    {
        var definitions = new List<WatchDefinition>();
        for (var at = 0; at < watches.Count; at++)
        {
            var parameters = new WatchParameters(UntypedValue.Map(watches[at]));
            if (ToDefinition(parameters) is { } definition)
            {
                definitions.Add(definition);
            }
            else
            {
                var text = string.Create(CultureInfo.InvariantCulture, $"watches[{at}]: {parameters.Fault}");
                problems.Add(new(text, "watches"));
            }
        }

        return definitions;
    }

    private static WatchDefinition? ToDefinition(WatchParameters parameters)
    {
        var (datacenter, token, stale) = (
            parameters.Text("datacenter"),
            parameters.Text("token"),
            parameters.Truth("stale")
        );
        var (args, line) = (parameters.Texts("args"), parameters.Texts("handler"));
        var webhook = Webhook(parameters, hasCommand: args.Count + line.Count > 0);
        if (args.Count > 0 && line.Count > 0)
        {
            parameters.Refuse("Only one of args and handler are allowed");
        }

        var query = WatchQuery.Read(parameters);
        switch (query)
        {
            case { Type: "connect_roots" or "connect_leaf" }:
                parameters.Refuse($"the type {query.Type} needs the service mesh, which does not work yet");
                break;
            case { Type: "agent_service", ServiceId: "" }:
                parameters.Refuse("Must specify a single service_id to watch");
                break;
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
    private static WatchWebhook? Webhook(WatchParameters parameters, bool hasCommand)
    {
        var settings = parameters.Inner("http_handler_config");
        switch (parameters.Text("handler_type"))
        {
            case "" or "script":
                if (!hasCommand)
                {
                    parameters.Refuse("Must define a watch handler");
                }

                return null;
            case "http" when settings is null:
                parameters.Refuse("Handler type 'http' requires 'http_handler_config' to be set");
                return null;
            case "http":
                var webhook = Webhook(settings);
                if (settings.Fault is { } fault)
                {
                    parameters.Refuse($"Failed to parse 'http_handler_config': {fault}");
                }

                return webhook;
            case var unknown:
                parameters.Refuse($"Handler type '{unknown}' not recognized");
                return null;
        }
    }

    private static WatchWebhook? Webhook(WatchParameters settings)
    {
        var (path, method, timeout) = (settings.Text("path"), settings.Text("method"), settings.Text("timeout"));
        if (!Uri.TryCreate(path, UriKind.Absolute, out var url) || url.Scheme is not ("http" or "https"))
        {
            settings.Refuse(path.Length == 0 ? "Requires 'path' to be set" : $"'path' is no HTTP URL: {path}");
            return null;
        }

        if (!method.All(char.IsAsciiLetter))
        {
            settings.Refuse($"'method' is no HTTP method: {method}");
        }

        var webhook = new WatchWebhook { Url = url };
        if (timeout.Length > 0 && !GoDuration.TryParse(timeout, out _, out var error))
        {
            settings.Refuse(error);
        }

        return webhook with
        {
            Method = method.Length > 0 ? method : webhook.Method,
            // As in Consul, 0 is the default too.
            Timeout =
                GoDuration.TryParse(timeout, out var given, out _) && given > GoDuration.Zero
                    ? given.ToTimeout()
                    : webhook.Timeout,
            Headers = Headers(settings.Inner("header")),
            SkipsCertificateCheck = settings.Truth("tls_skip_verify"),
        };
    }

    private static SortedList<string, IReadOnlyList<string>> Headers(WatchParameters? headers)
    {
        var lists = new SortedList<string, IReadOnlyList<string>>(StringComparer.OrdinalIgnoreCase);
        foreach (var name in headers?.Names ?? [])
        {
            lists[name] = headers!.Texts(name); // It has names.
        }

        return lists;
    }
}
