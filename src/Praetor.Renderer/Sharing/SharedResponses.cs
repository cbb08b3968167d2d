using System.IO.Compression;
using System.Text;
using Praetor.Renderer.Queries;
using Praetor.RestClient;
using Praetor.Templates.Values;

namespace Praetor.Renderer.Sharing;

/// <summary>
/// Encodes and decodes the responses that the holder of a template's lock publishes. The format is a marker followed by
/// deflated data: the number of responses, and then the name and body of each. Lengths are encoded as by .NET's
/// <see cref="BinaryWriter"/>. Only the render loop reads the responses.
/// </summary>
internal sealed class SharedResponses
{
    // Deflate's maximum compression ratio. A larger length indicates corruption, and is not allocated.
    private const int InflationMax = 1032;

    private readonly Dictionary<string, byte[]> _bodies = new(StringComparer.Ordinal);
    private readonly Dictionary<string, object?> _values = new(StringComparer.Ordinal);

    /// <summary>
    /// The value of the lock's KV entry until the holder has all responses. consul-template uses the same value.
    /// </summary>
    public static ReadOnlySpan<byte> NotYet => "__NO_DATA__"u8;

    private static ReadOnlySpan<byte> Mark => "praetor-template-1\n"u8;

    public static byte[] Encode(IReadOnlyCollection<(string Name, byte[] Body)> responses)
    {
        var value = new MemoryStream();
        value.Write(Mark);
        using (var writer = new BinaryWriter(new DeflateStream(value, CompressionLevel.Optimal)))
        {
            writer.Write(responses.Count);
            foreach (var (name, body) in responses.OrderBy(static it => it.Name, StringComparer.Ordinal))
            {
                writer.Write(name);
                writer.Write(body.Length);
                writer.Write(body);
            }
        }

        return value.ToArray();
    }

    /// <summary>
    /// Returns null while the holder has no responses. A corrupt value, or a value from another program, gives an empty
    /// set, so this process runs the queries itself.
    /// </summary>
    public static SharedResponses? Decode(byte[] value)
    {
        if (NotYet.SequenceEqual(value))
        {
            return null;
        }

        try
        {
            return value.AsSpan().StartsWith(Mark)
                ? Read(new MemoryStream(value, Mark.Length, value.Length - Mark.Length))
                : new SharedResponses();
        }
        catch (Exception damaged) when (damaged is IOException or InvalidDataException or FormatException)
        {
            return new SharedResponses();
        }
    }

    /// <summary>
    /// The value of a query; false if it is not among the responses, or its body is not what the query expects.
    /// </summary>
    public bool TryGet(Query query, out object? value)
    {
        try
        {
            if (!_values.ContainsKey(query.Name) && _bodies.TryGetValue(query.Name, out var body))
            {
                _values[query.Name] = query.Decode(body);
            }

            return _values.TryGetValue(query.Name, out value);
        }
        catch (ApiException)
        {
            // This process runs the query itself, as it does for a corrupt value.
            _bodies.Remove(query.Name);
            value = null;
            return false;
        }
    }

    private static SharedResponses Read(MemoryStream deflated)
    {
        using var reader = new BinaryReader(new DeflateStream(deflated, CompressionMode.Decompress));
        var (responses, room) = (new SharedResponses(), Math.Min(deflated.Length * InflationMax, GoValues.LengthMax));
        for (var count = reader.ReadInt32(); count > 0; count--)
        {
            var name = Encoding.UTF8.GetString(Next(reader.Read7BitEncodedInt()));
            responses._bodies[name] = Next(reader.ReadInt32());
        }

        return responses;

        byte[] Next(int length)
        {
            room -= length + 1L;
            var bytes = length >= 0 && room >= 0 ? new byte[length] : throw new InvalidDataException();
            reader.BaseStream.ReadExactly(bytes);
            return bytes;
        }
    }
}
