using Praetor.Cli.Running;
using Praetor.Foundation.Flags;
using Praetor.Model.Acl;
using Praetor.RestClient;

namespace Praetor.Cli.Services;

/// <summary>The ACL tokens that the commands <c>token</c> and <c>add</c> create for services and gateways.</summary>
internal static class ServiceTokens
{
    /// <summary>The accessor ID is derived, so that each command finds the token that another has created.</summary>
    public static string DeriveAccessorId(SetupKind kind, string datacenter, string node, string id) =>
        InstanceAccessors.DeriveFirst(kind.Noun, datacenter, node, id);

    /// <summary>The accessor IDs of the two tokens that an instance has during a rotation.</summary>
    public static string[] DeriveAccessorIds(SetupKind kind, string datacenter, string node, string id) =>
        [DeriveAccessorId(kind, datacenter, node, id), InstanceAccessors.DeriveSecond(kind.Noun, datacenter, node, id)];

    /// <summary>Returns the tokens that exist, starting with the newer one.</summary>
    public static async Task<List<AclToken>> ListAsync(
        ApiClient client,
        string[] accessors,
        CancellationToken cancellationToken
    )
    {
        List<AclToken> tokens = [];
        foreach (var accessor in accessors)
        {
            if (await client.Acl.FindTokenAsync(accessor, cancellationToken) is { } token)
            {
                tokens.Add(token);
            }
        }

        return [.. tokens.OrderByDescending(static it => it.CreateIndex)];
    }

    public static GoFlag<bool> AddRotateFlag(GoFlagSet flags) =>
        flags.AddBool(
            "rotate",
            false,
            "Creates a second token for the instance. The first token stays valid until you delete it."
        );

    /// <summary>The token is global, so that the sidecar can fail over to other datacenters.</summary>
    public static AclToken New(string accessor, INewInstance instance, string node) =>
        instance.TokenFor(node) with
        {
            AccessorID = accessor,
            // Guid.NewGuid uses the system's cryptographic random number generator.
            SecretID = Guid.NewGuid().ToString(),
        };

    /// <summary>
    /// Creates the token of an instance that will be added on another host. The output is the secret, also if the token
    /// exists already, because a repeated script passes that secret to <c>add</c>.
    /// </summary>
    public static async Task<CommandOutcome> CreateForNodeAsync(
        ApiClient client,
        SetupKind kind,
        string id,
        INewInstance instance,
        string node,
        bool rotates,
        CancellationToken cancellationToken
    )
    {
        var datacenter = (await client.Agent.SelfAsync(cancellationToken)).Config.Datacenter;
        var accessors = DeriveAccessorIds(kind, datacenter, node, id);
        var tokens = await ListAsync(client, accessors, cancellationToken);
        if (rotates && tokens is [_, var older])
        {
            throw new CommandException(
                $"{id} on {node} already has two ACL tokens. To print the newer one, omit -rotate. When the instance uses "
                    + $"that token, delete the older one with `praetor acl token delete -accessor-id {older.AccessorID}`."
            );
        }

        // If both accessor IDs are taken, the token only serves for the comparison.
        var free = accessors.Except(tokens.Select(static it => it.AccessorID)).FirstOrDefault("");
        var token = New(free, instance, node);
        if (tokens is [var existing, ..])
        {
            var advice = $"To change that, first run `praetor acl token delete -accessor-id {existing.AccessorID}`.";
            new Differences()
                .Compare("its permission", DescribePermissions(existing), DescribePermissions(token))
                .RequireNone($"{id} on {node} already has an ACL token", advice);
            if (!rotates)
            {
                return Guid.TryParse(existing.SecretID, out _)
                    ? CommandOutcome.Unchanged(
                        $"{id} on {node} already has this ACL token. To get a second one, pass -rotate. To revoke it, run `praetor acl token delete -accessor-id {existing.AccessorID}`.",
                        existing.SecretID
                    )
                    : throw new CommandException($"Reading the ACL token of {id} on {node} requires acl:write.");
            }
        }

        await client.Acl.Tokens.CreateAsync(token, cancellationToken);
        return CommandOutcome.Changed(token.SecretID);
    }

    /// <summary>The client's own token, if it belongs to a service or a gateway. ACLs must be enabled.</summary>
    public static async Task<AclToken?> FindSuppliedAsync(
        ApiClient client,
        SetupKind kind,
        CancellationToken cancellationToken
    )
    {
        // Without a secret, the agent would describe its own default token.
        if (client.Transport.Secret.Length == 0)
        {
            return null;
        }

        var own = await client.Acl.Tokens.ReadAsync("self", new(), cancellationToken);
        return FindOwner(kind, own) is null ? null : own;
    }

    /// <summary>
    /// The service or gateway to which a token belongs. The result is null for any other token, which may be an
    /// operator's and must never be stored on an application's host.
    /// </summary>
    public static string? FindOwner(SetupKind kind, AclToken token) =>
        kind == SetupKind.Gateway ? FindGateway(token) : FindService(token);

    public static string DescribeGateway(string name, string node) =>
        $"Gateway {name} on {node}, for `praetor gateway add`";

    private static string DescribePermissions(AclToken token)
    {
        IEnumerable<string> grants =
        [
            .. (token.ServiceIdentities ?? []).Select(static it => $"the service identity {it.ServiceName}"),
            .. (token.NodeIdentities ?? []).Select(static it => $"the node identity {it.NodeName}"),
            .. (token.Policies ?? []).Select(static it => $"the policy {it.Name}"),
            .. (token.Roles ?? []).Select(static it => $"the role {it.Name}"),
            .. (token.TemplatedPolicies ?? []).Select(static it => $"the templated policy {it.TemplateName}"),
        ];
        return string.Join(" and ", grants.Distinct().Order(StringComparer.Ordinal));
    }

    /// <summary>A gateway's permissions vary, so the description decides. Setting it needs <c>acl:write</c>.</summary>
    private static string? FindGateway(AclToken token) =>
        token.Description.Split(' ') is ["Gateway", var name, "on", .., "`praetor", "gateway", "add`"] ? name : null;

    /// <summary>The service whose identity is the token's only permission.</summary>
    private static string? FindService(AclToken token) =>
        token
            is {
                ServiceIdentities: [var only],
                Policies: null or [],
                Roles: null or [],
                NodeIdentities: null or [],
                TemplatedPolicies: null or []
            }
            ? only.ServiceName
            : null;
}
