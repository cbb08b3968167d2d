using Praetor.Cli.Connect.Proxies;
using Praetor.Cli.Hosts;
using Praetor.Cli.Running;
using Praetor.Cli.Services;
using Praetor.Model.Acl;
using Praetor.Model.Catalog;
using Praetor.RestClient;

namespace Praetor.Cli.Gateways;

/// <summary>Gives the gateway on this host a new ACL token, for <c>gateway update</c>.</summary>
internal sealed class GatewayTokenChange(ApiClient client, HostSystem host, string name)
{
    /// <exception cref="CommandException">There is no such gateway, or no suitable token.</exception>
    public async Task<CommandOutcome> ApplyAsync(CancellationToken cancellationToken)
    {
        var proxy = new ProxyUnit(host, SetupKind.Gateway, name);
        var registration = (await client.Agent.ServicesAsync(cancellationToken)).GetValueOrDefault(name);
        if (
            registration
                is not { Kind: ServiceKinds.ApiGateway or ServiceKinds.MeshGateway or ServiceKinds.TerminatingGateway }
            || registration.Meta?.ContainsKey(NewService.MetaKey) != true
            || !proxy.Exists
        )
        {
            throw new CommandException(
                $"This host has no gateway {name} from `praetor gateway add`, or your ACL token may not read it. To replace a certificate instead of a token, pass -cert and -key."
            );
        }

        var (accessor, secret) = await FindTokenAsync(cancellationToken);
        if (!new RegisteredInstance(registration, Sidecar: null, Check: null).HasOtherToken(secret))
        {
            return CommandOutcome.Unchanged($"the gateway {name} already has this ACL token.");
        }

        var wan = registration.TaggedAddresses?.GetValueOrDefault("wan");
        var gateway = new NewGateway
        {
            Kind = registration.Kind,
            Name = name,
            Port = registration.Port,
            WanAddress = wan is null ? null : new HostAndPort(wan.Address, wan.Port),
            IsIPv6Node = await client.Agent.IsIPv6NodeAsync(cancellationToken) == true,
        };

        // The registration comes last, because a repeated command recognizes the old token by the registration.
        proxy.Verify([]);
        await proxy.ReplaceTokenAsync(secret);
        await client.Agent.RegisterServiceAsync(gateway.Definition(secret), cancellationToken);
        return CommandOutcome.Changed($"Restarted the gateway {name} with the ACL token {accessor}.");
    }

    /// <summary>Returns the client's own token if it is a gateway's, and otherwise the instance's newer token.</summary>
    private async Task<(string Accessor, string Secret)> FindTokenAsync(CancellationToken cancellationToken)
    {
        if (!await client.Acl.IsEnabledAsync(cancellationToken))
        {
            throw new CommandException("ACLs are disabled, so the gateway has no token. Pass -cert and -key.");
        }

        if (await ServiceTokens.FindSuppliedAsync(client, SetupKind.Gateway, cancellationToken) is { } supplied)
        {
            return IsSuitable(supplied) ? (supplied.AccessorID, client.Transport.Secret) : throw CreateTokenError();
        }

        var agent = (await client.Agent.SelfAsync(cancellationToken)).Config;
        var tokens = await ServiceTokens.ListAsync(
            client,
            ServiceTokens.DeriveAccessorIds(SetupKind.Gateway, agent.Datacenter, agent.NodeName, name),
            cancellationToken
        );
        return tokens is [var newest, ..] && IsSuitable(newest) && Guid.TryParse(newest.SecretID, out _)
            ? (newest.AccessorID, newest.SecretID)
            : throw CreateTokenError();
    }

    private bool IsSuitable(AclToken token) =>
        ServiceTokens.FindOwner(SetupKind.Gateway, token) == name && token.ExpirationTime is not { IsZero: false };

    private CommandException CreateTokenError() =>
        new(
            $"Run `praetor gateway token` with -rotate for {name} on a server, and put the token that it prints into CONSUL_HTTP_TOKEN on this host."
        );
}
