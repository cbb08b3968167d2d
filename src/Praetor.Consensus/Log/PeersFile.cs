using System.Text.Json;
using Praetor.Foundation.Storage;

namespace Praetor.Consensus.Log;

/// <summary>
/// Reads <c>peers.json</c>, in which an operator lists the remaining servers after a loss of quorum, as in Consul. Also
/// writes <c>peers.info</c>, which explains the procedure.
/// </summary>
internal static class PeersFile
{
    private const string Name = "peers.json";
    private const string InfoName = "peers.info";

    private const string Info = """
        How to recover a cluster that has lost its majority for good

        1. Stop all servers that are left.
        2. Write the file peers.json beside this one, the same on each of them. It lists the servers that are left:

        [
          {
            "id": "adf4238a-882b-9ddc-4a9d-5b6758e4159e",
            "address": "10.1.0.1:8300",
            "non_voter": false
          },
          {
            "id": "8b6dda82-3103-11e7-93ae-92361f002671",
            "address": "10.1.0.2:8300"
          }
        ]

           "id" is the content of the file node-id in the server's data directory. "address" is the server's address with its
           server port. "non_voter" may be left out.
        3. Start the servers. Each takes over the list, and deletes peers.json.

        What the lost servers alone had is lost. Entries that were not committed may become so.

        """;

    /// <summary>The configuration that the operator wants; null if there is no such file.</summary>
    /// <exception cref="StorageException">The file is unreadable or invalid.</exception>
    public static ServerConfiguration? Read(IDisk disk, string directory)
    {
        var path = $"{directory}/{Name}";
        if (!disk.FileExists(path))
        {
            return null;
        }

        var text = ReplacedFile.ReadUserText(disk, path);
        try
        {
            using var json = JsonDocument.Parse(text);
            if (json.RootElement.ValueKind != JsonValueKind.Array)
            {
                throw new FormatException("the file must be a list of servers");
            }

            var entries = json.RootElement.EnumerateArray();
            var raftPeers = new ServerConfiguration([.. entries.Select((entry, at) => ReadServer(entry, at + 1))]);
            Check(raftPeers);
            return raftPeers;
        }
        catch (Exception malformed)
            // InvalidOperationException is thrown for an unpaired surrogate, such as "\ud800".
            when (malformed is JsonException or FormatException or InvalidOperationException)
        {
            // The JSON reader's message counts lines and bytes from 0.
            var fault = malformed is JsonException { LineNumber: var line, BytePositionInLine: var position }
                ? $"invalid JSON: line {line + 1}, byte {position + 1}"
                : malformed.Message;
            throw new StorageException(
                $"recovery failed to parse {disk.Description}/{path}: {fault}. See {InfoName} beside it for the format"
            );
        }
    }

    public static void Delete(IDisk disk, string directory)
    {
        disk.Delete($"{directory}/{Name}");
        disk.SyncDirectory(directory);
    }

    /// <summary>
    /// Writes peers.info if it is missing. A failed write is ignored, because a full disk must not prevent a start.
    /// </summary>
    public static void WriteInfo(IDisk disk, string directory)
    {
        var path = $"{directory}/{InfoName}";
        if (disk.FileExists(path))
        {
            return;
        }

        try
        {
            using var file = disk.OpenAppend(path);
            file.Append(System.Text.Encoding.UTF8.GetBytes(Info));
        }
        catch (StorageException)
        {
            disk.Delete(path); // The next start tries again.
        }
    }

    /// <param name="entry">An element of the list.</param>
    /// <param name="number">The element's position, starting at 1.</param>
    private static RaftServer ReadServer(JsonElement entry, int number)
    {
        if (entry.ValueKind != JsonValueKind.Object)
        {
            throw new FormatException($"entry {number} is not an object with \"id\" and \"address\"");
        }

        var isNonVoter =
            FindProperty(entry, "non_voter") is { } nonVoter
            && nonVoter.ValueKind switch
            {
                JsonValueKind.True => true,
                JsonValueKind.False => false,
                _ => throw new FormatException($"\"non_voter\" of entry {number} must be true or false"),
            };
        return new RaftServer(
            new ServerId(ReadText(entry, number, "id")),
            ReadText(entry, number, "address"),
            isNonVoter ? Suffrage.NonVoter : Suffrage.Voter
        );
    }

    private static string ReadText(JsonElement entry, int number, string key)
    {
        if (FindProperty(entry, key) is not { } value)
        {
            throw new FormatException($"entry {number} has no \"{key}\"");
        }

        return value.ValueKind == JsonValueKind.String && value.GetString() is { Length: > 0 } text
            ? text
            : throw new FormatException($"\"{key}\" of entry {number} must be a non-empty string");
    }

    /// <summary>Ignores the case of the key, as Consul does.</summary>
    private static JsonElement? FindProperty(JsonElement entry, string key) =>
        entry
            .EnumerateObject()
            .Where(it => it.Name.Equals(key, StringComparison.OrdinalIgnoreCase))
            .Select(static it => (JsonElement?)it.Value)
            .LastOrDefault();

    private static void Check(ServerConfiguration raftPeers)
    {
        if (
            raftPeers.Servers.DistinctBy(server => server.Id).Count() < raftPeers.Servers.Count
            || raftPeers.Servers.DistinctBy(server => server.Address).Count() < raftPeers.Servers.Count
        )
        {
            throw new FormatException("two servers have the same id or address");
        }

        if (raftPeers.VoterCount == 0)
        {
            throw new FormatException("there is no voter");
        }
    }
}
