using Praetor.Foundation.Decoding;
using Praetor.Foundation.Wire;

namespace Praetor.Model.ConfigEntries.Intentions;

/// <summary>A request needs a valid token of one of the providers.</summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record JwtRequirement
{
    /// <summary>The accepted providers. A request needs a valid token from one of these providers.</summary>
    [JsonField(OmitEmpty = true)]
    public IReadOnlyList<RequiredJwtProvider>? Providers { get; init; }
}

/// <summary>A provider, and the claims that its token must have.</summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record RequiredJwtProvider
{
    /// <summary>The name of a <c>jwt-provider</c> config entry. This field is required.</summary>
    [JsonField(OmitEmpty = true)]
    public string Name { get; init; } = "";

    /// <summary>The claims that the token must have.</summary>
    [JsonField(OmitEmpty = true)]
    public IReadOnlyList<RequiredClaim>? VerifyClaims { get; init; }
}

/// <summary>A claim that must have a value.</summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record RequiredClaim
{
    /// <summary>
    /// The keys that lead to the claim, starting with the outermost key. For example, <c>["user", "role"]</c> selects
    /// <c>role</c> within <c>user</c>.
    /// </summary>
    [JsonField(OmitEmpty = true)]
    public IReadOnlyList<string>? Path { get; init; }

    /// <summary>The value that the claim must have.</summary>
    [JsonField(OmitEmpty = true)]
    public string Value { get; init; } = "";
}
