using System.Text;
using System.Text.Json.Nodes;
using Praetor.Cli.Hosts;
using Praetor.Cli.Running;
using Praetor.Cli.Services;
using Praetor.Model.Acl;
using Praetor.Model.Catalog;
using Praetor.Model.ConfigEntries;
using Praetor.RestClient;

namespace Praetor.Cli.Gateways;

/// <summary>
/// What all instances of a gateway share: the config entries, which have the gateway's name, or the ACL policy of a
/// mesh gateway. The first instance creates them, and the removal of the last instance deletes them.
/// </summary>
internal sealed class GatewayConfig(ApiClient client, string name)
{
    // A removal deletes only the config entries that have this key in their metadata.
    private const string MetaKey = "praetor-gateway-add";
    private const string MeshRules = "mesh = \"write\"\npeering = \"read\"";
    private const string PolicyDescription = "For `praetor gateway add`";

    private static readonly string[] EntryKinds =
    [
        ConfigEntryKinds.HttpRoute,
        ConfigEntryKinds.TcpRoute,
        ConfigEntryKinds.ApiGateway,
        ConfigEntryKinds.FileSystemCertificate,
        ConfigEntryKinds.InlineCertificate,
        ConfigEntryKinds.TerminatingGateway,
    ];

    public static string FormatPolicyName(string gateway) => $"praetor-mesh-gateway-{gateway}";

    /// <summary>Creates the configuration, or verifies that the existing configuration fits the flags.</summary>
    public async Task EnsureAsync(NewGateway gateway, Rollback rollback, CancellationToken cancellationToken)
    {
        var instances = await client.Catalog.ServiceAsync(name, new(), cancellationToken);
        if (instances.Value.FirstOrDefault(it => it.ServiceKind != gateway.Kind) is { } other)
        {
            throw new CommandException(
                $"Another kind of service on {other.Node} has the name {name}. Choose another name for the gateway."
            );
        }

        if (gateway.Kind == ServiceKinds.MeshGateway)
        {
            await EnsurePolicyAsync(rollback, cancellationToken);
        }
        else if (await FindAsync(gateway.Kind, cancellationToken) is { } existing)
        {
            await VerifyAsync(gateway, existing, cancellationToken);
        }
        else if (gateway.Kind == ServiceKinds.ApiGateway)
        {
            await CreateApiEntriesAsync(gateway, rollback, cancellationToken);
        }
        else
        {
            await CreateAsync(gateway.Kind, new JsonObject { ["Services"] = References(gateway.Services) }, rollback);
        }
    }

    /// <summary>Whether the gateway reads the copy of its certificate that <c>gateway add</c> installs.</summary>
    public async Task<bool> UsesCertificateFileAsync(CancellationToken cancellationToken) =>
        await FindKeyPathAsync(cancellationToken) == CertificateFile.MountedPath;

    /// <param name="warn">Gets a warning before the certificate is replaced.</param>
    /// <returns>False if the config entry already has this certificate.</returns>
    public async Task<bool> ReplaceInlineCertificateAsync(
        GatewayCertificate certificate,
        Action<string> warn,
        CancellationToken cancellationToken
    )
    {
        // Another token may have created an inline certificate of this name, in order to receive the private key.
        if (
            await FindKeyPathAsync(cancellationToken) is not null
            || await FindAsync(ConfigEntryKinds.InlineCertificate, cancellationToken) is not { } entry
        )
        {
            throw new CommandException(
                $"This host has no certificate of a gateway {name}. Run the command as root on each host of that gateway."
            );
        }

        certificate.WarnAboutLostNames($"{entry["Certificate"]}", warn);
        var replaced = certificate.PutInto(entry.DeepClone());
        return !JsonNode.DeepEquals(entry, replaced)
            && await client.ConfigEntries.WriteAsync(EncodeJson(replaced), index: null, cancellationToken);
    }

    /// <summary>Deletes the configuration, unless the gateway still has an instance.</summary>
    /// <returns>Whether anything was deleted.</returns>
    public async Task<bool> RemoveIfUnusedAsync(Action<string> report, CancellationToken cancellationToken)
    {
        var hasAcls = await client.Acl.IsEnabledAsync(cancellationToken);
        if (await FindUseAsync(hasAcls, cancellationToken) is { } use)
        {
            report($"Kept the configuration of {name}, because {use}.");
            return false;
        }

        var hasDeleted = false;
        foreach (var kind in EntryKinds)
        {
            if ((await FindAsync(kind, cancellationToken))?["Meta"]?[MetaKey] is not null)
            {
                await client.ConfigEntries.DeleteAsync(kind, name, index: null, cancellationToken);
                report($"Deleted the config entry {kind}/{name}.");
                hasDeleted = true;
            }
        }

        if (hasAcls && await FindPolicyAsync(cancellationToken) is { Description: PolicyDescription } policy)
        {
            await client.Acl.Policies.DeleteAsync(policy.ID, cancellationToken);
            report($"Deleted the ACL policy {policy.Name}.");
            hasDeleted = true;
        }

        return hasDeleted;
    }

    /// <summary>A node is missing from the catalog while its agent restarts, so a token also counts as a use.</summary>
    private async Task<string?> FindUseAsync(bool hasAcls, CancellationToken cancellationToken)
    {
        if (hasAcls && await HasGatewayTokenAsync(cancellationToken))
        {
            return $"its ACL token still exists. After you have deleted the token, run `praetor gateway remove {name}` on a server";
        }

        if ((await client.Catalog.ServiceAsync(name, new(), cancellationToken)).Value is [var other, ..])
        {
            return $"it has an instance on {other.Node}";
        }

        var tokens = hasAcls ? await client.Acl.Tokens.ListAsync(new(), cancellationToken) : [];
        return tokens.FirstOrDefault(it => ServiceTokens.FindOwner(SetupKind.Gateway, it) == name) is { } token
            ? $"an instance still has the ACL token {token.AccessorID}"
            : null;
    }

    /// <summary>Whether the client uses a token from <c>gateway token</c>, which cannot read policies.</summary>
    private async Task<bool> HasGatewayTokenAsync(CancellationToken cancellationToken) =>
        await ServiceTokens.FindSuppliedAsync(client, SetupKind.Gateway, cancellationToken) is not null;

    private async Task EnsurePolicyAsync(Rollback rollback, CancellationToken cancellationToken)
    {
        if (
            !await client.Acl.IsEnabledAsync(cancellationToken)
            || await HasGatewayTokenAsync(cancellationToken)
            || await FindPolicyAsync(cancellationToken) is not null
        )
        {
            return;
        }

        var policy = new AclPolicy
        {
            Name = FormatPolicyName(name),
            Description = PolicyDescription,
            Rules = MeshRules,
        };
        var created = await client
            .Acl.Policies.CreateAsync(policy, CancellationToken.None)
            .OrFailAsync("Error creating the ACL policy");
        rollback.Add(() => client.Acl.Policies.DeleteAsync(created.ID, CancellationToken.None));
    }

    private Task<AclPolicy?> FindPolicyAsync(CancellationToken cancellationToken) =>
        client.Acl.Policies.FindByNameAsync(FormatPolicyName(name), new(), cancellationToken);

    /// <summary>The instance's check and token follow from the flags. The routes may have been edited since.</summary>
    private async Task VerifyAsync(NewGateway gateway, JsonNode existing, CancellationToken cancellationToken)
    {
        var isApi = gateway.Kind == ServiceKinds.ApiGateway;
        var (list, field, flag) = isApi ? ("Listeners", "Port", "-port") : ("Services", "Name", "-service");
        var values = new SortedSet<string>(
            (existing[list]?.AsArray() ?? []).Select(it => $"{it?[field]}"),
            StringComparer.Ordinal
        );
        if (isApi ? !values.Contains($"{gateway.Port}") : !values.SetEquals(gateway.Services))
        {
            throw new CommandException(
                $"The config entry {gateway.Kind}/{name} already exists, with {flag} {string.Join(", ", values)}. Pass the same values, or choose another name."
            );
        }

        if (isApi && await FindRoutedServiceAsync(cancellationToken) is { } routed && routed != gateway.Services[0])
        {
            throw new CommandException(
                $"The route {name} already exists, with -service {routed}. Pass the same value, or change the route with `praetor config write`."
            );
        }

        if (gateway.Certificate is not { } given)
        {
            return;
        }

        var keyPath = await FindKeyPathAsync(cancellationToken);
        if (keyPath is not null && keyPath != (gateway.OwnPaths?.Key ?? CertificateFile.MountedPath))
        {
            throw new CommandException(
                $"The gateway {name} already reads its private key from {keyPath}. Leave out -cert and -key, or remove the gateway and run `praetor gateway token` without these flags."
            );
        }

        if (
            keyPath is null
            && $"{(await FindAsync(ConfigEntryKinds.InlineCertificate, cancellationToken))?["Certificate"]}"
                != given.Chain
        )
        {
            throw new CommandException(
                $"The gateway {name} already has another certificate. Leave out -cert and -key, or replace the certificate with `praetor gateway update {name}`."
            );
        }
    }

    /// <summary>Returns null if an operator has replaced the route, or has given it further services.</summary>
    private async Task<string?> FindRoutedServiceAsync(CancellationToken cancellationToken)
    {
        var route =
            await FindAsync(ConfigEntryKinds.HttpRoute, cancellationToken)
            ?? await FindAsync(ConfigEntryKinds.TcpRoute, cancellationToken);
        var target = route?["Rules"] is JsonArray and [var rule] ? rule : route;
        return route?["Meta"]?[MetaKey] is not null && target?["Services"] is JsonArray and [var only]
            ? $"{only?["Name"]}"
            : null;
    }

    private async Task<string?> FindKeyPathAsync(CancellationToken cancellationToken) =>
        (await FindAsync(ConfigEntryKinds.FileSystemCertificate, cancellationToken))?["PrivateKey"]?.ToString();

    private async Task CreateApiEntriesAsync(NewGateway gateway, Rollback rollback, CancellationToken cancellationToken)
    {
        // The servers bind a route only if the listener, the route and the service have the same protocol.
        var protocol = await client.ConfigEntries.ProtocolAsync(gateway.Services[0], cancellationToken);
        var target = new JsonObject { ["Services"] = References(gateway.Services) };
        var (routeKind, route) = protocol switch
        {
            "tcp" => (ConfigEntryKinds.TcpRoute, target),
            "http" => (ConfigEntryKinds.HttpRoute, new JsonObject { ["Rules"] = new JsonArray(target) }),
            _ => throw new CommandException(
                $"An API gateway supports the protocols http and tcp, but {gateway.Services[0]} has the protocol {protocol}. Use an ingress gateway for this service."
            ),
        };
        route["Parents"] = References([name]);
        var reference = new JsonObject { ["Kind"] = ConfigEntryKinds.FileSystemCertificate, ["Name"] = name };
        var listener = new JsonObject
        {
            ["Name"] = "public",
            ["Port"] = gateway.Port,
            ["Protocol"] = protocol,
            ["TLS"] = new JsonObject { ["Certificates"] = new JsonArray(reference) },
        };

        // Every token with mesh:read could read an inline certificate's private key.
        var paths = new JsonObject
        {
            ["Certificate"] = gateway.OwnPaths?.Chain ?? CertificateFile.MountedPath,
            ["PrivateKey"] = gateway.OwnPaths?.Key ?? CertificateFile.MountedPath,
        };
        await CreateAsync(ConfigEntryKinds.FileSystemCertificate, paths, rollback);
        await CreateAsync(gateway.Kind, new JsonObject { ["Listeners"] = new JsonArray(listener) }, rollback);
        await CreateAsync(routeKind, route, rollback);
    }

    private async Task CreateAsync(string kind, JsonNode entry, Rollback rollback)
    {
        // The mark is unique, so that the undo does not delete a config entry of another command.
        var mark = Guid.NewGuid().ToString();
        entry["Kind"] = kind;
        entry["Name"] = name;
        entry["Meta"] = new JsonObject { [MetaKey] = mark };

        // A token that cannot read fails here, before there is an undo that would fail too.
        var exists = await FindAsync(kind, CancellationToken.None) is not null;
        rollback.Add(async () =>
        {
            if ($"{(await FindAsync(kind, CancellationToken.None))?["Meta"]?[MetaKey]}" == mark)
            {
                await client.ConfigEntries.DeleteAsync(kind, name, index: null, CancellationToken.None);
            }
        });
        if (
            exists
            || !await client
                .ConfigEntries.WriteAsync(EncodeJson(entry), index: 0, CancellationToken.None)
                .OrFailAsync($"Error writing the config entry {kind}/{name}")
        )
        {
            throw new CommandException(
                $"The config entry {kind}/{name} already exists. Delete it, or choose another name for the gateway."
            );
        }
    }

    private Task<JsonNode?> FindAsync(string kind, CancellationToken cancellationToken) =>
        client.ConfigEntries.FindAsync(kind, name, cancellationToken);

    private static JsonArray References(IEnumerable<string> names) =>
        new([.. names.Select(static it => new JsonObject { ["Name"] = it })]);

    private static byte[] EncodeJson(JsonNode entry) => Encoding.UTF8.GetBytes(entry.ToJsonString());
}
