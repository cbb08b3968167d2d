using System.Net;
using Praetor.Cli.Running;
using Praetor.Configuration;
using Praetor.Foundation.Network;
using Praetor.Model.Diagnosis;
using Praetor.Model.Rotation;
using Praetor.RestClient;
using Praetor.RestClient.Agents;

namespace Praetor.Machines;

/// <summary>
/// Calls the agent on this host with the recovery token from its configuration. A rotation therefore needs no
/// management token on any host, and also works on a node that cannot reach a server.
/// </summary>
internal sealed class OwnAgent(AgentConfig config, TimeProvider time)
{
    // A status report waits six seconds for each step of a server that hangs.
    private static readonly TimeSpan ResponseTimeMax = TimeSpan.FromSeconds(45);

    /// <summary>Returns null if the agent does not respond, for example because it waits for its first certificate.</summary>
    public Task<IReadOnlyList<AgentMember>?> ListMembersAsync(CancellationToken cancellationToken) =>
        TryAsync(
            config.Acl.AgentRecovery,
            static (client, ended) => client.Agent.MembersAsync(segment: "", ofWan: false, filter: "", ended),
            cancellationToken
        );

    /// <summary>Returns the agent's <see cref="TrustedCAsTag"/>, or an empty string. Null means no response.</summary>
    public async Task<string?> ReadTagAsync(CancellationToken cancellationToken) =>
        (await ListMembersAsync(cancellationToken))?.FirstOrDefault(it => it.Name == config.Node.Name) is { } own
            ? own.Tags?.GetValueOrDefault(TrustedCAsTag.Name) ?? ""
            : null;

    /// <summary>Returns null if the agent does not respond.</summary>
    public Task<ClusterStatus?> ExamineAsync(CancellationToken cancellationToken) =>
        TryAsync(
            config.Acl.AgentRecovery,
            static (client, ended) => client.Status.ExamineAsync(ended),
            cancellationToken
        );

    /// <summary>Whether this server votes, and has applied its log. A follower serves a consistent read only then.</summary>
    public async Task<bool> IsHealthyServerAsync(CancellationToken cancellationToken)
    {
        try
        {
            await CallAsync(
                token: "",
                static (client, ended) => client.Catalog.ServicesAsync(new() { RequireConsistent = true }, ended),
                cancellationToken
            );
        }
        catch (ApiException)
        {
            // The server is still starting, or has no leader yet. The caller asks again.
            return false;
        }

        return (await ExamineAsync(cancellationToken))?.Agents?.Any(it =>
                it.Node == config.Node.Name && it.Failure.Length == 0 && (it.Voter || config.Node.ReadReplica)
            ) == true;
    }

    /// <param name="recoveryToken">The token that the running agent has, which may no longer be in the files.</param>
    /// <exception cref="ApiException">The agent does not respond, or rejects the request.</exception>
    public Task ReloadAsync(string recoveryToken, CancellationToken cancellationToken) =>
        CallAsync(
            recoveryToken,
            static async (client, ended) =>
            {
                await client.Agent.ReloadAsync(ended);
                return true;
            },
            cancellationToken
        );

    private async Task<T?> TryAsync<T>(
        string token,
        Func<ApiClient, CancellationToken, Task<T>> call,
        CancellationToken cancellationToken
    )
        where T : class
    {
        try
        {
            return await CallAsync(token, call, cancellationToken);
        }
        catch (ApiException failure)
        {
            return failure.Status is null
                ? null
                : throw new CommandException(
                    $"The agent on this host rejected a request with the token in acl.tokens.agent_recovery: {failure.Message}"
                );
        }
    }

    private async Task<T> CallAsync<T>(
        string token,
        Func<ApiClient, CancellationToken, Task<T>> call,
        CancellationToken cancellationToken
    )
    {
        using var late = new CancellationTokenSource(ResponseTimeMax, time);
        using var ended = CancellationTokenSource.CreateLinkedTokenSource(late.Token, cancellationToken);
        using var client = new ApiClient(new ClientSettings { Address = FindAddress(), Token = token });
        try
        {
            return await call(client, ended.Token);
        }
        catch (OperationCanceledException stalled) when (late.IsCancellationRequested)
        {
            throw new ApiException("the agent does not respond", stalled);
        }
    }

    private string FindAddress() =>
        config.Addresses.Http switch
        {
            [{ EndPoint: { } listener }, ..] when listener.Address.IsUnspecified() =>
                $"{new IPEndPoint(IPAddress.Loopback, listener.Port)}",
            [{ EndPoint: { } listener }, ..] => $"{listener}",
            [{ SocketPath: { } path }, ..] => $"unix://{path}",
            _ => throw new CommandException("This command needs the agent's HTTP API, but ports.http turns it off."),
        };
}
