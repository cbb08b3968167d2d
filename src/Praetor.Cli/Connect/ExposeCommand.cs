using System.Net;
using System.Text;
using System.Text.Json.Nodes;
using Praetor.Cli.Running;
using Praetor.Foundation.Flags;
using Praetor.Foundation.Text;
using Praetor.Model.ConfigEntries;
using Praetor.Model.Mesh;
using Praetor.RestClient;

namespace Praetor.Cli.Connect;

/// <summary>
/// Adds a service to a listener of an ingress gateway, and allows the gateway to call it: <c>connect expose</c>. The
/// config entry is edited as JSON, which preserves fields that this client does not know.
/// </summary>
internal sealed class ExposeCommand : ApiCommand
{
    private readonly GoFlag<string> _gateway;
    private readonly GoFlag<string> _service;
    private readonly GoFlag<long> _port;
    private readonly GoFlag<string> _protocol;
    private readonly GoFlag<IReadOnlyList<string>> _hosts;

    public ExposeCommand()
        : base(HttpFlagKinds.Server | HttpFlagKinds.Namespace | HttpFlagKinds.Partition)
    {
        _gateway = Flags.AddString("ingress-gateway", "", "The name of the ingress gateway.");
        _service = Flags.AddString("service", "", "The name of the service to expose.");
        _port = Flags.AddInteger("port", 0, "The port of the gateway's listener.");
        _protocol = Flags.AddString("protocol", "tcp", "The protocol of the listener and the service.");
        _hosts = Flags.AddList("host", "A host name under which the service is reached. May be repeated.");
    }

    protected override string Usage => "praetor connect expose [options]";

    protected override string Description =>
        """
            Exposes a service of the mesh through an ingress gateway, and creates an
            intention that allows the gateway to call the service.

                $ praetor connect expose -ingress-gateway ingress -service web -port 8080
            """;

    protected override Task<int> ExecuteAsync(
        CommandContext context,
        IReadOnlyList<string> arguments,
        CancellationToken cancellationToken
    )
    {
        var gateway = ParseName(_gateway, "An ingress gateway service must be given via the -ingress-gateway flag.");
        var service = ParseName(_service, "A service must be given via the -service flag.");
        return _port.Value == 0
            ? throw new CommandException("A port must be provided via the -port flag.")
            : RequestAsync(
                context,
                "Error setting up the intention",
                async client =>
                {
                    context.Output.WriteLine(await ExposeAsync(client, gateway, service, cancellationToken));
                    await AllowAsync(context, client, gateway, service, cancellationToken);
                    return ExitCodes.Success;
                }
            );
    }

    private static string ParseName(GoFlag<string> flag, string missing) =>
        flag.Value.Split('/') switch
        {
            [""] => throw new CommandException(missing),
            [.. var scopes, { Length: > 0 } name] when scopes.All(static it => it == Intention.DefaultNamespace) =>
                name,
            _ => throw new CommandException($"Invalid -{flag.Name}: only Consul Enterprise has namespaces"),
        };

    /// <summary>Returns what was done, for the output.</summary>
    private async Task<string> ExposeAsync(
        ApiClient client,
        string gateway,
        string service,
        CancellationToken cancellationToken
    )
    {
        var entry = await EntryAsync(client, gateway, cancellationToken)
            .OrFailAsync("Error fetching existing ingress gateway configuration");
        var listener = FindOrAdd(entry, "Listeners", "Port", _port.Value);
        var protocol = (string?)(listener["Protocol"] ??= _protocol.Value);
        if (!string.Equals(protocol, _protocol.Value, StringComparison.OrdinalIgnoreCase))
        {
            throw new CommandException(
                $"Listener on port {_port.Value} already configured with conflicting protocol \"{protocol}\""
            );
        }

        var before = listener.DeepClone();
        var exposed = FindOrAdd(listener, "Services", "Name", service);
        if (!_hosts.Value.SequenceEqual(exposed["Hosts"]?.AsArray().Select(static host => (string?)host) ?? []))
        {
            exposed["Hosts"] = new JsonArray(_hosts.Value.Select(static host => (JsonNode?)host).ToArray());
        }

        if (JsonNode.DeepEquals(before, listener))
        {
            return $"Service {GoQuote.Quote(service)} already exposed through listener with port {_port.Value}";
        }

        var json = Encoding.UTF8.GetBytes(entry.ToJsonString());
        return await client
            .ConfigEntries.WriteAsync(json, (ulong?)entry["ModifyIndex"] ?? 0, cancellationToken)
            .OrFailAsync("Error writing ingress config entry")
            ? $"Successfully updated config entry for ingress service {GoQuote.Quote(gateway)}"
            : throw new CommandException(
                "Ingress config entry was changed while attempting to update, please try again."
            );
    }

    private async Task<JsonNode> EntryAsync(ApiClient client, string gateway, CancellationToken cancellationToken)
    {
        try
        {
            var json = await client.ConfigEntries.GetAsync(
                ConfigEntryKinds.IngressGateway,
                gateway,
                Reading,
                cancellationToken
            );
            return JsonNode.Parse(json) ?? new JsonObject();
        }
        catch (ApiException missing) when (missing.Status == HttpStatusCode.NotFound)
        {
            return new JsonObject { ["Kind"] = ConfigEntryKinds.IngressGateway, ["Name"] = gateway };
        }
    }

    /// <summary>The item of a list whose key has this value; a new one if there is none.</summary>
    private static JsonNode FindOrAdd(JsonNode parent, string list, string key, JsonNode value)
    {
        var items = (parent[list] ??= new JsonArray()).AsArray();
        if (items.FirstOrDefault(item => JsonNode.DeepEquals(item?[key], value)) is not { } found)
        {
            found = new JsonObject { [key] = value };
            items.Add(found);
        }

        return found;
    }

    private async Task AllowAsync(
        CommandContext context,
        ApiClient client,
        string gateway,
        string service,
        CancellationToken cancellationToken
    )
    {
        var pair = $"{GoQuote.Quote(gateway)} -> {GoQuote.Quote(service)}";
        if (await client.Intentions.GetAsync(gateway, service, Reading, cancellationToken) is { } present)
        {
            context.Output.WriteLine($"Intention already exists for {pair}");
            if (present.Action == "deny")
            {
                context.Error.WriteLine(
                    "The existing intention denies the connection, so the gateway cannot reach the service."
                );
            }

            return;
        }

        var allow = new Intention
        {
            SourceName = gateway,
            DestinationName = service,
            SourceType = "consul",
            Action = "allow",
        };
        await client.Intentions.ReplaceAsync(allow, cancellationToken);
        context.Output.WriteLine($"Successfully set up intention for {pair}");
    }
}
