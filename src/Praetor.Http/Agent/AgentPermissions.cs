using Praetor.Acl.Authorizer;
using Praetor.Agent.Registration;
using Praetor.Http.Exchanges;
using Praetor.Http.Requests;
using Praetor.Model.Services;

namespace Praetor.Http.Agent;

/// <summary>
/// Checks a client's permissions for requests to the agent itself. The check runs before the request has any effect. It
/// also runs before the body is read, unless the required permission depends on the body.
/// </summary>
internal sealed class AgentPermissions(ApiAgent agent)
{
    /// <summary>
    /// Whether the client has a permission for this agent's node name. If not, responds with an error.
    /// </summary>
    public ValueTask<bool> MayAsync(ApiExchange exchange, AclResource resource, AclAccess access) =>
        MayAsync(exchange, resource, access, agent.NodeName);

    /// <summary>Whether the client may access a resource. If not, responds with an error.</summary>
    public async ValueTask<bool> MayAsync(ApiExchange exchange, AclResource resource, AclAccess access, string name)
    {
        if (await ResolveAsync(exchange) is not { } authorizer)
        {
            return false;
        }

        if (authorizer.Allows(resource, access, name))
        {
            return true;
        }

        await exchange.RespondWithErrorAsync(authorizer.Denial(resource, access, name));
        return false;
    }

    /// <summary>
    /// A team's member has <c>agent:read</c> only for <c>praetor status</c>. The log names people and other teams' keys, so such a
    /// token needs <c>agent:write</c>.
    /// </summary>
    public async ValueTask<bool> MayReadLogAsync(ApiExchange exchange) =>
        await ResolveAsync(exchange) is { } authorizer
        && await MayAsync(exchange, AclResource.Agent, authorizer.IsTeamMember ? AclAccess.Write : AclAccess.Read);

    /// <summary>
    /// Whether the client may make a change to the agent's services or checks. If not, responds with an error.
    /// </summary>
    public async ValueTask<bool> MayChangeAsync(
        ApiExchange exchange,
        Func<RegistrationPermissions, RegistrationFault?> faultOf
    )
    {
        if (await ResolveAsync(exchange) is not { } authorizer)
        {
            return false;
        }

        if (
            authorizer.AllowsEverything || faultOf(CreateRegistrationPermissions(exchange, authorizer)) is not { } fault
        )
        {
            return true;
        }

        await AgentRequests.RespondAsync(exchange, fault);
        return false;
    }

    /// <summary>
    /// Authorizes a service's sidecar, with the sidecar's own token if it has one. Responds with an error if that
    /// fails.
    /// </summary>
    public async ValueTask<bool> MayRegisterSidecarAsync(ApiExchange exchange, ServiceDefinition owner)
    {
        if (owner.Connect?.SidecarService is not { } sidecar)
        {
            return true;
        }

        var resolved = await agent.Tokens.ResolveAsync(
            sidecar.Token.Length > 0 ? sidecar.Token : exchange.Token,
            exchange.Aborted
        );
        var rejection = resolved.TryGet(out var authorizer, out var unknown)
            ? CreateRegistrationPermissions(exchange, authorizer).RegisterSidecar(owner, sidecar)
            : unknown;
        if (rejection is not null)
        {
            await exchange.RespondWithErrorAsync(rejection);
        }

        return rejection is null;
    }

    /// <summary>
    /// Runs a wait, and cancels it when the client's token changes its permissions, expires or is deleted.
    /// </summary>
    /// <returns>False if the token ended the wait.</returns>
    public async ValueTask<bool> WaitAsync(
        ApiExchange exchange,
        Authorizer authorizer,
        Func<CancellationToken, ValueTask> wait
    )
    {
        using var watch = agent.Tokens.Watch(exchange.Token, authorizer);
        using var ended = CancellationTokenSource.CreateLinkedTokenSource(exchange.Aborted, watch.Changed);
        try
        {
            await wait(ended.Token);
            return true;
        }
        catch (OperationCanceledException) when (watch.Changed.IsCancellationRequested)
        {
            return false;
        }
    }

    /// <summary>
    /// Streams while the client may read the agent. The stream is cancelled, and run again, when its token changes.
    /// </summary>
    public async ValueTask StreamAsync(ApiExchange exchange, Func<CancellationToken, ValueTask> stream)
    {
        while (
            (await agent.Tokens.ResolveAsync(exchange.Token, exchange.Aborted)).TryGet(out var authorizer, out _)
            && authorizer.Allows(AclResource.Agent, AclAccess.Read, agent.NodeName)
        )
        {
            if (await WaitAsync(exchange, authorizer, stream))
            {
                return;
            }
        }
    }

    /// <summary>Resolves the client's token. If that fails, responds with an error and returns null.</summary>
    public async ValueTask<Authorizer?> ResolveAsync(ApiExchange exchange)
    {
        if (
            (await agent.Tokens.ResolveAsync(exchange.Token, exchange.Aborted)).TryGet(
                out var authorizer,
                out var rejection
            )
        )
        {
            return authorizer;
        }

        await exchange.RespondWithErrorAsync(rejection);
        return null;
    }

    /// <summary>Whether the client may read a service, or the node if the name is empty.</summary>
    public bool Reads(Authorizer authorizer, string service) =>
        service.Length > 0 ? authorizer.CanReadService(service) : authorizer.CanReadNode(agent.NodeName);

    private RegistrationPermissions CreateRegistrationPermissions(ApiExchange exchange, Authorizer authorizer) =>
        new(authorizer, agent.Agent.Local.View, agent.NodeName)
        {
            ProbesNeedNodeWrite = agent.Agent.Config.Machines.RestrictsRemoteChecks && !exchange.IsFromLocalHost,
        };
}
