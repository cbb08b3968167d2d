using System.Globalization;
using System.Text;
using System.Text.Json;
using Microsoft.Extensions.Logging;
using Praetor.Foundation.Storage;
using Praetor.Foundation.Text;

namespace Praetor.Agent.Persistence;

/// <summary>
/// Records when this server last ran, in Consul's file <c>server_metadata.json</c>. A server that was replaced long ago
/// must not rejoin automatically. Its old log could disturb the cluster, and it would bring back old members.
/// </summary>
public sealed partial class ServerPresence(IDisk disk, TimeProvider time, ILogger<ServerPresence> logger)
{
    private const string FileName = "server_metadata.json";
    private const int FileLengthMax = 4096;

    // As in Consul. The shortest absence that can be configured is six hours.
    private static readonly TimeSpan Interval = TimeSpan.FromHours(1);

    /// <summary>Returns Consul's error text and a remedy if the server must not start; otherwise null.</summary>
    /// <param name="absenceMax">The longest time for which a server may be absent.</param>
    /// <exception cref="StorageException">The disk fails.</exception>
    public string? ValidateAbsence(GoDuration absenceMax)
    {
        if (!disk.FileExists(FileName))
        {
            return null;
        }

        if (LastSeen() is not { } last)
        {
            return $"error reading server metadata: {disk.Description}/{FileName} has no timestamp. Delete the file to allow this server to start";
        }

        return TimeSpan.FromSeconds(time.GetUtcNow().ToUnixTimeSeconds() - last) <= absenceMax.ToTimeSpan()
            ? null
            : "refusing to rejoin cluster because server has been offline for more than the configured "
                + $"server_rejoin_age_max ({absenceMax}) - consider wiping your data dir. If this server may return with its old "
                + $"state, delete {disk.Description}/{FileName}";
    }

    /// <summary>Writes the timestamp every hour until the agent stops.</summary>
    public async Task RunAsync(CancellationToken stopping)
    {
        while (true)
        {
            try
            {
                await WriteAsync();
            }
            catch (StorageException failure)
            {
                // One missed write ages the timestamp by less than any configurable limit. The writes of the Raft log
                // report a failing disk.
                LogNotWritten(logger, failure.Message);
            }

            await Task.Delay(Interval, time, stopping);
        }
    }

    /// <summary>In Unix seconds; null if the file is malformed.</summary>
    private uint? LastSeen()
    {
        using var file = disk.OpenRead(FileName);
        var bytes = new byte[FileLengthMax];
        try
        {
            using var metadata = JsonDocument.Parse(bytes.AsMemory(0, file.ReadAt(0, bytes)));
            return
                metadata.RootElement is { ValueKind: JsonValueKind.Object } root
                && root.TryGetProperty("last_seen_unix", out var seen)
                && seen.ValueKind == JsonValueKind.Number
                && seen.TryGetUInt32(out var seconds)
                ? seconds
                : null;
        }
        catch (JsonException)
        {
            return null;
        }
    }

    private async ValueTask WriteAsync()
    {
        var seconds = time.GetUtcNow().ToUnixTimeSeconds();
        var text = string.Create(CultureInfo.InvariantCulture, $$"""{"last_seen_unix":{{seconds}}}""");
        await ReplacedFile.WriteAsync(disk, FileName, Encoding.ASCII.GetBytes(text));
    }

    [LoggerMessage(
        LogLevel.Warning,
        "Failed to save the timestamp that server_rejoin_age_max is checked against: {Failure}"
    )]
    private static partial void LogNotWritten(ILogger logger, string failure);
}
