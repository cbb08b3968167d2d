using System.Globalization;
using System.Text.Json.Serialization;

namespace Praetor.Client.Models;

/// <summary>An ACL token, with its secret and with the policies, roles and identities that it is linked to.</summary>
public sealed partial class AclToken
{
    /// <summary>The time at which the token expires. Null means that the token does not expire.</summary>
    [JsonIgnore]
    public DateTimeOffset? ExpirationTime
    {
        get => ExpirationText is null ? null : DateTimeOffset.Parse(ExpirationText, CultureInfo.InvariantCulture);
        set => ExpirationText = value?.ToString("O", CultureInfo.InvariantCulture);
    }

    // An update must repeat this time to the nanosecond, which a DateTimeOffset cannot hold.
    [JsonInclude]
    [JsonPropertyName("ExpirationTime")]
    internal string? ExpirationText { get; set; }
}
