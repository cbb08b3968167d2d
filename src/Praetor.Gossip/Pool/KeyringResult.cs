using Praetor.Gossip.Serf;

namespace Praetor.Gossip.Pool;

/// <summary>What to do with the pool's keys.</summary>
public enum KeyOperation
{
    /// <summary>List the installed keys.</summary>
    List,

    /// <summary>Add a key for decryption.</summary>
    Install,

    /// <summary>Encrypt with an installed key from now on (the primary key).</summary>
    Use,

    /// <summary>Remove a key that is not the primary one.</summary>
    Remove,
}

/// <summary>The members' responses to an operation on keys.</summary>
public sealed record KeyringResult
{
    /// <summary>Serf's error text if a member did not respond or reported a failure; null if all succeeded.</summary>
    public string? Error { get; init; }

    /// <summary>The number of members that were expected to respond.</summary>
    public required int Members { get; init; }

    /// <summary>Error texts and remarks of members, by member name.</summary>
    public required IReadOnlyDictionary<string, string> Messages { get; init; }

    /// <summary>How many members have a key, indexed by the base64-encoded key.</summary>
    public required IReadOnlyDictionary<string, int> Keys { get; init; }

    /// <summary>How many members have a key as their primary key, indexed by the base64-encoded key.</summary>
    public required IReadOnlyDictionary<string, int> PrimaryKeys { get; init; }

    /// <summary>The name of the Serf query for the operation.</summary>
    internal static string GetQueryName(KeyOperation operation) =>
        operation switch
        {
            KeyOperation.List => InternalQueries.ListKeys,
            KeyOperation.Install => InternalQueries.InstallKey,
            KeyOperation.Use => InternalQueries.UseKey,
            _ => InternalQueries.RemoveKey,
        };

    /// <summary>Combines the members' responses into one result.</summary>
    internal static KeyringResult Combine(QueryResult result)
    {
        var messages = new SortedDictionary<string, string>(StringComparer.Ordinal);
        var keys = new SortedDictionary<string, int>(StringComparer.Ordinal);
        var primaries = new SortedDictionary<string, int>(StringComparer.Ordinal);
        var rejected = 0;
        foreach (var (member, payload) in result.Responses)
        {
            if (SerfReader.TryDecode(payload) is not SerfMessage.KeyResponse response)
            {
                messages[member] = "Failed to decode key response";
                rejected++;
                continue;
            }

            rejected += response.IsDone ? 0 : 1;
            if (response.Text.Length > 0)
            {
                messages[member] = response.Text;
            }

            foreach (var key in response.Keys ?? [])
            {
                keys[key] = keys.GetValueOrDefault(key) + 1;
            }

            if (response.PrimaryKey.Length > 0)
            {
                primaries[response.PrimaryKey] = primaries.GetValueOrDefault(response.PrimaryKey) + 1;
            }
        }

        return new KeyringResult
        {
            Error = DescribeError(result, rejected),
            Members = result.Members,
            Messages = messages,
            Keys = keys,
            PrimaryKeys = primaries,
        };
    }

    private static string? DescribeError(QueryResult result, int rejected)
    {
        if (result.Error is { } error)
        {
            return error;
        }

        if (rejected > 0)
        {
            return $"{rejected}/{result.Members} nodes reported failure";
        }

        return result.Responses.Count != result.Members
            ? $"{result.Responses.Count}/{result.Members} nodes reported success"
            : null;
    }
}
