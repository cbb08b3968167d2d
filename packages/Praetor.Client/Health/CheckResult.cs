using System.Text.Json;
using System.Text.Json.Serialization;

namespace Praetor.Client;

/// <summary>The last result of a health check.</summary>
public sealed partial class CheckResult
{
    /// <summary>The name of the check's node.</summary>
    public required string Node { get; init; }

    /// <summary>Unique on its node.</summary>
    public required string CheckId { get; init; }

    /// <summary>The checked instance; empty for a check of the node.</summary>
    public string ServiceId
    {
        get => field ?? "";
        init;
    }

    /// <summary>Critical also for maintenance, and for a status that this client does not know.</summary>
    public CheckStatus Status { get; init; }

    /// <summary>What the check reported. It may be minutes old while the status stays the same.</summary>
    public string Output
    {
        get => field ?? "";
        init;
    }

    /// <summary>The index of the last write in the catalog, for <see cref="CatalogVerb.Cas"/>.</summary>
    public ulong ModifyIndex { get; init; }
}

/// <summary>The health that a check reports, from worst to best.</summary>
public enum CheckStatus
{
    /// <summary>The instance must get no traffic.</summary>
    Critical,

    /// <summary>The instance is degraded, and still gets traffic.</summary>
    Warning,

    /// <summary>The instance is healthy.</summary>
    Passing,
}

/// <summary>
/// The catalog stores any word as a status, and one such check must not make a whole list unreadable.
/// </summary>
internal sealed class CheckStatusConverter : JsonConverter<CheckStatus>
{
    public override CheckStatus Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) =>
        reader.GetString() switch
        {
            "passing" => CheckStatus.Passing,
            "warning" => CheckStatus.Warning,
            _ => CheckStatus.Critical,
        };

    public override void Write(Utf8JsonWriter writer, CheckStatus value, JsonSerializerOptions options) =>
        writer.WriteStringValue(value.ToString().ToLowerInvariant());
}
