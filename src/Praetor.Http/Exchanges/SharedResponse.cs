namespace Praetor.Http.Exchanges;

/// <summary>
/// Holds the JSON of a response that many clients receive. It compresses the JSON when the first client requests
/// compression.
/// </summary>
internal sealed class SharedResponse(byte[] json)
{
    private byte[]? _gzip;

    public ReadOnlyMemory<byte> Json => json;

    /// <summary>The compressed JSON. Concurrent first requests may each compress it.</summary>
    public ReadOnlyMemory<byte> Gzip => _gzip ??= GzipEncoder.EncodeWhole(json);
}
