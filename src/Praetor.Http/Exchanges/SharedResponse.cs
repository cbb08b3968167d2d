using Praetor.Foundation.Limits;

namespace Praetor.Http.Exchanges;

/// <summary>
/// Holds the JSON of a response that many clients receive. It compresses the JSON when the first client requests
/// compression.
/// </summary>
internal sealed class SharedResponse(byte[] json)
{
    /// <summary>
    /// The maximum msgpack size of a shared response. Its JSON can be six times as large, and is encoded outside the
    /// memory budgets. A container of 1 GiB allows 1,000 typical instances.
    /// </summary>
    public static readonly long BytesMax = Math.Clamp(
        MemoryShares.Ceilings.SharedResponse.Bytes,
        1024 * 1024,
        16 * 1024 * 1024
    );

    /// <summary>A cache holds this value for a response that is too large to share.</summary>
    public static readonly SharedResponse TooLarge = new([]);

    private byte[]? _gzip;
    private object? _compressing;

    public ReadOnlyMemory<byte> Json => json;

    public ReadOnlyMemory<byte> Gzip =>
        _gzip ?? LazyInitializer.EnsureInitialized(ref _gzip, ref _compressing, () => GzipEncoder.EncodeWhole(json));
}
