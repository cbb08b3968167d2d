using Microsoft.Extensions.Configuration.Json;
using Praetor.Client;

namespace Praetor.Extensions.Configuration;

/// <summary>How settings are stored in the KV store.</summary>
internal abstract class SettingsLayout
{
    /// <summary>Names the key or prefix in a message.</summary>
    public abstract string Description { get; }

    /// <summary>Says that there are no entries, and what to do.</summary>
    public abstract string MissingMessage { get; }

    /// <summary>The prefix for the change stream. One key has none, because a blocking query costs no more.</summary>
    public virtual string? Prefix => null;

    /// <summary>Returns the entries that contain settings. It throws if the ACL token may not read them.</summary>
    public abstract Task<QueryResult<IReadOnlyList<KeyValueEntry>>> ReadAsync(
        PraetorClient client,
        QueryOptions query,
        CancellationToken cancellationToken
    );

    /// <summary>Returns the settings with keys that ignore case. It throws if the entries are not valid.</summary>
    public abstract Dictionary<string, string?> Parse(IReadOnlyList<KeyValueEntry> entries);
}

/// <summary>Each key under a prefix is one setting.</summary>
internal sealed class KeyPerSetting(string prefix) : SettingsLayout
{
    public override string Description => $"the prefix {prefix}";

    public override string Prefix => prefix;

    public override string MissingMessage =>
        $"There are no keys under {prefix}. Create one, or set Optional. If {prefix.TrimEnd('/')} is one key with a "
        + "JSON document, call AddPraetorJson instead.";

    public override async Task<QueryResult<IReadOnlyList<KeyValueEntry>>> ReadAsync(
        PraetorClient client,
        QueryOptions query,
        CancellationToken cancellationToken
    )
    {
        var found = await client.KeyValue.ListAsync(prefix, query, cancellationToken).ConfigureAwait(false);
        if (found.Value.Count > 0 && !found.IsFilteredByAcls)
        {
            return found;
        }

        // A list leaves out what the token may not read, but the read of one key is denied.
        var now = new QueryOptions { Timeout = query.Timeout, Consistency = query.Consistency };
        await client.KeyValue.GetAsync(prefix, now, cancellationToken).ConfigureAwait(false);
        // The permission may be newer than the first list.
        return await client.KeyValue.ListAsync(prefix, now, cancellationToken).ConfigureAwait(false);
    }

    public override Dictionary<string, string?> Parse(IReadOnlyList<KeyValueEntry> entries)
    {
        var settings = new Dictionary<string, string?>(StringComparer.OrdinalIgnoreCase);
        // The web UI stores a directory as a key that ends with a slash.
        foreach (var entry in entries.Where(it => !it.Key.EndsWith('/')))
        {
            // ACL rules distinguish Db/Host from db/Host and Db:Host, so none of them may override another.
            var name = ToSettingName(entry);
            if (!settings.TryAdd(name, entry.GetString().TrimStart('\uFEFF')))
            {
                var other = entries.First(it => settings.Comparer.Equals(ToSettingName(it), name));
                throw new InvalidDataException(
                    $"The keys {other.Key} and {entry.Key} name the same setting. Delete one of them."
                );
            }
        }

        return settings;
    }

    private string ToSettingName(KeyValueEntry entry) => entry.Key[prefix.Length..].Replace('/', ':');
}

/// <summary>One key contains all settings, in the format of <c>appsettings.json</c>.</summary>
internal sealed class JsonInOneKey(string key) : SettingsLayout
{
    public override string Description => $"the key {key}";

    public override string MissingMessage => $"The key {key} does not exist. Create it, or set Optional.";

    public override async Task<QueryResult<IReadOnlyList<KeyValueEntry>>> ReadAsync(
        PraetorClient client,
        QueryOptions query,
        CancellationToken cancellationToken
    )
    {
        var found = await client.KeyValue.GetAsync(key, query, cancellationToken).ConfigureAwait(false);
        return new(found.Value is null ? [] : [found.Value], found.Index);
    }

    public override Dictionary<string, string?> Parse(IReadOnlyList<KeyValueEntry> entries)
    {
        var parser = new Parser();
        foreach (var entry in entries)
        {
            try
            {
                parser.Load(new MemoryStream(entry.Value.ToArray()));
            }
            catch (Exception wrong) when (wrong is System.Text.Json.JsonException or FormatException)
            {
                throw new InvalidDataException($"The key {key} is not a valid JSON object: {wrong.Message}", wrong);
            }
        }

        return parser.Settings;
    }

    // The parser of AddJsonFile is available only through a provider.
    private sealed class Parser() : JsonStreamConfigurationProvider(new())
    {
        public Dictionary<string, string?> Settings => new(Data, StringComparer.OrdinalIgnoreCase);
    }
}
