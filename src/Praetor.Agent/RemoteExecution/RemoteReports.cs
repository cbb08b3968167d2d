using System.Globalization;
using System.Text;
using Praetor.Foundation.Bytes;
using Praetor.Foundation.Wire;
using Praetor.Model.Json;
using Praetor.Model.Kv;
using Praetor.Model.RemoteExecution;
using Praetor.ServerCalls;

namespace Praetor.Agent.RemoteExecution;

/// <summary>The key/value entries through which <c>consul exec</c> sends a job and agents report results.</summary>
/// <param name="node">This agent's node.</param>
/// <param name="datacenter">Its datacenter.</param>
/// <param name="token">Gives the agent's token.</param>
/// <param name="server">Calls a server.</param>
internal sealed class RemoteReports(string node, string datacenter, Func<string> token, IServerLink server)
{
    /// <summary>The job of a request; null if there is none.</summary>
    public async Task<RemoteExecJob?> ReadJobAsync(RemoteExecRequest request, CancellationToken cancellationToken)
    {
        // Try a stale read first, so that a thousand agents do not all call the leader. A lagging follower may not have
        // the job yet.
        var value =
            await ReadAsync(request.JobKey, allowStale: true, cancellationToken)
            ?? await ReadAsync(request.JobKey, allowStale: false, cancellationToken);
        try
        {
            return value is null ? null : GoJson.Decode<RemoteExecJob>(value);
        }
        catch (JsonFormatException)
        {
            return null;
        }
    }

    /// <summary>Writes a report for this node, as a KV entry that the request's session locks.</summary>
    /// <returns>False if the write failed, usually because the session no longer exists.</returns>
    public async Task<bool> WriteAsync(
        RemoteExecRequest request,
        string report,
        byte[] value,
        CancellationToken cancellationToken
    )
    {
        var write = new KvsRequest
        {
            Datacenter = datacenter,
            Token = token(),
            Op = KvOp.Lock,
            Entry = new DirEntry
            {
                Key = ByteString.From(request.ReportKey(node, report)),
                Value = value,
                Session = request.Session,
            },
        };
        var result = await server.CallAsync(KvMethods.Apply, write, cancellationToken);
        return result.TryGet(out var isLocked, out _) && isLocked;
    }

    /// <summary>Reports that the command has ended.</summary>
    public Task<bool> WriteExitCodeAsync(
        RemoteExecRequest request,
        int exitCode,
        CancellationToken cancellationToken
    ) =>
        WriteAsync(
            request,
            "exit",
            Encoding.ASCII.GetBytes(exitCode.ToString(CultureInfo.InvariantCulture)),
            cancellationToken
        );

    private async Task<byte[]?> ReadAsync(string key, bool allowStale, CancellationToken cancellationToken)
    {
        var read = new KeyRequest
        {
            Datacenter = datacenter,
            Token = token(),
            Key = ByteString.From(key),
            AllowStale = allowStale,
        };
        var result = await server.CallAsync(KvMethods.Get, read, cancellationToken);
        return result.TryGet(out var reply, out _) && reply.Entries is [var entry, ..] ? entry.Value : null;
    }
}
