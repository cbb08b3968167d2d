using Microsoft.Extensions.Logging;
using Praetor.Agent.Tokens;
using Praetor.Configuration;
using Praetor.Foundation.Storage;
using Praetor.Model.Machines;
using Praetor.ServerCalls;

namespace Praetor.Agent.Membership;

/// <summary>
/// Fetches the current gossip keys for an agent that has no keyring file, because the key from its <c>join</c> may
/// have been rotated since. It runs before the agent opens its gossip pools.
/// </summary>
public sealed partial class LostKeyring(AgentConfig config, IDisk disk, ILogger<LostKeyring> logger)
{
    /// <summary>Tries each server once. If all attempts fail, the agent starts with its configured key.</summary>
    /// <param name="findServers">Returns links that use TLS without a client certificate.</param>
    /// <exception cref="StorageException">The disk fails.</exception>
    public async Task FetchAsync(
        Func<CancellationToken, Task<IReadOnlyList<IServerLink>>> findServers,
        CancellationToken cancellationToken
    )
    {
        // The request contains the agent token, so only a verified server may receive it.
        if (
            config is not { Machines.InitialGossipKey.Length: > 0, Tls.Rpc.VerifiesServerName: true }
            || config.Encryption.DisableKeyringFile
            || config.Join.RetryJoin.Count == 0
            || disk.FileExists(AgentPools.LanKeyring)
        )
        {
            return;
        }

        var request = new MachineRequest
        {
            Node = config.Node.Name,
            Token = AgentTokenStore.OwnTokenAtStart(config.Acl, disk),
        };
        var errors = new List<string>();
        try
        {
            foreach (var server in await findServers(cancellationToken))
            {
                var result = await server.CallAsync(MachineMethods.GossipKeys, request, cancellationToken);
                if (result.TryGet(out var reply, out var error))
                {
                    await AgentPools.SaveKeysAsync(disk, reply.Keys ?? [], config.Node.Server);
                    return;
                }

                errors.Add(error.Text);
            }
        }
        catch (IOException unresolved)
        {
            errors.Add(unresolved.Message);
        }

        var reasons = string.Join("; ", errors);
        LogNotFetched(logger, reasons);
    }

    [LoggerMessage(
        LogLevel.Warning,
        "Failed to fetch the gossip keys from the servers, so the agent uses its configured key. If that key "
            + "has been rotated, run `praetor join -repair` with a join token on this host: error={Error}"
    )]
    private static partial void LogNotFetched(ILogger logger, string error);
}
