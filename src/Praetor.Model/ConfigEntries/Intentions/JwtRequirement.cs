using Praetor.Foundation.Decoding;
using Praetor.Foundation.Wire;

namespace Praetor.Model.ConfigEntries.Intentions;

/// <summary>A request needs a valid token of one of the providers.</summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record JwtRequirement
{
    [JsonField(OmitEmpty = true)]
    public IReadOnlyList<RequiredJwtProvider>? Providers { get; init; }
}

/// <summary>A provider, and the claims that its token must have.</summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record RequiredJwtProvider
{
    /// <summary>The name of a <see cref="JwtProvider"/>.</summary>
    [JsonField(OmitEmpty = true)]
    public string Name { get; init; } = "";

    [JsonField(OmitEmpty = true)]
    public IReadOnlyList<RequiredClaim>? VerifyClaims { get; init; }
}

/// <summary>A claim that must have a value.</summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record RequiredClaim
{
    /// <summary>The keys that lead to the claim, outermost first.</summary>
    [JsonField(OmitEmpty = true)]
    public IReadOnlyList<string>? Path { get; init; }

    [JsonField(OmitEmpty = true)]
    public string Value { get; init; } = "";
}
