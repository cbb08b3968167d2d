namespace Praetor.Http.Exchanges;

/// <summary>The JSON of an answer that many clients get, compressed when the first of them asks for that.</summary>
internal sealed class SharedResponse(byte[] json)
{
    private byte[]? _gzip;

    public ReadOnlyMemory<byte> Json => json;

    /// <summary>The same, compressed. Two clients that ask first at the same time may both compress it.</summary>
    public ReadOnlyMemory<byte> Gzip => _gzip ??= GzipEncoder.EncodeWhole(json);
}
