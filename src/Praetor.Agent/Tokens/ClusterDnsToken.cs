using System.Text;
using Microsoft.Extensions.Logging;
using Praetor.Foundation.Loops;
using Praetor.Foundation.Storage;
using Praetor.Model.Rpc;
using Praetor.Model.Settings;
using Praetor.ServerCalls;

namespace Praetor.Agent.Tokens;

/// <summary>
/// Follows the cluster's DNS token. It keeps the token in the data directory, because an agent that restarts would
/// otherwise respond with NXDOMAIN until the servers have replied, and clients may cache that response.
/// </summary>
/// <param name="node">The name of this agent's node.</param>
/// <param name="tokens">Has the agent's own token, and receives the DNS token.</param>
/// <param name="server">The link to the servers of this datacenter.</param>
/// <param name="disk">The data directory.</param>
/// <param name="logger">Never gets the secret.</param>
public sealed partial class ClusterDnsToken(
    string node,
    AgentTokenStore tokens,
    IServerLink server,
    IDisk disk,
    ILogger<ClusterDnsToken> logger
)
{
    private const string FileName = "cluster-dns-token";

    // A secret is a UUID.
    private const int BytesMax = 64;

    // The first attempts of a new agent fail, because it knows no server yet.
    private static readonly Backoff Retries = new(TimeSpan.FromMilliseconds(250), TimeSpan.FromSeconds(15));

    private string _secret = "";
    private string _fault = "";

    /// <summary>Uses the token of the last run. The loop of the token store must be running.</summary>
    /// <exception cref="StorageException">The disk fails.</exception>
    public async ValueTask LoadAsync(CancellationToken cancellationToken)
    {
        if (ReplacedFile.ReadText(disk, FileName, BytesMax) is { } secret)
        {
            _secret = secret;
            await tokens.UseClusterDnsAsync(_secret, cancellationToken);
        }
    }

    /// <summary>Watches the servers for a new token until the agent stops.</summary>
    public Task RunAsync(Jitter jitter, TimeProvider time, CancellationToken stopping) =>
        new QueryFollower(Retries, jitter, time).RunAsync(FetchAsync, stopping);

    /// <summary>Sends one blocking query. After an error, the agent keeps the token that it has.</summary>
    internal async ValueTask<RpcResult<ulong>> FetchAsync(ulong index, CancellationToken cancellationToken)
    {
        var request = new NodeSpecificRequest
        {
            Node = node,
            Token = tokens.OwnToken,
            AllowStale = true,
            MinQueryIndex = index,
        };
        var result = await server.CallAsync(SettingsMethods.GetDnsToken, request, cancellationToken);
        if (!result.TryGet(out var reply, out var error))
        {
            // Other parts of the agent report that the servers cannot be reached.
            if (error.Kind is not (RpcErrorKind.Unavailable or RpcErrorKind.LeaderUnavailable))
            {
                Report(error.Text);
            }

            return error;
        }

        Report(reply.Fault);
        if (reply.Secret != _secret)
        {
            await UseAsync(reply.Secret, cancellationToken);
        }

        return reply.Index;
    }

    private void Report(string fault)
    {
        if (fault.Length > 0 && fault != _fault)
        {
            LogNotReceived(logger, fault);
        }

        _fault = fault;
    }

    private async ValueTask UseAsync(string secret, CancellationToken cancellationToken)
    {
        _secret = secret;
        await tokens.UseClusterDnsAsync(secret, cancellationToken);
        LogChanged(logger, secret.Length > 0);
        try
        {
            await ReplacedFile.WriteAsync(disk, FileName, Encoding.UTF8.GetBytes(secret));
        }
        catch (StorageException failure)
        {
            LogNotSaved(logger, failure.Message);
        }
    }

    [LoggerMessage(LogLevel.Information, "The cluster's DNS token has changed: present={IsPresent}")]
    private static partial void LogChanged(ILogger logger, bool isPresent);

    [LoggerMessage(
        LogLevel.Warning,
        "The servers did not give this agent the cluster's DNS token. See docs/howto/change-cluster-settings.md: error={Error}"
    )]
    private static partial void LogNotReceived(ILogger logger, string error);

    [LoggerMessage(
        LogLevel.Warning,
        "The agent cannot save the cluster's DNS token, and will request it again after a restart: error={Error}"
    )]
    private static partial void LogNotSaved(ILogger logger, string error);
}
