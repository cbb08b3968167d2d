using System.Buffers;
using System.Text;
using Microsoft.AspNetCore.Http;
using Praetor.Proxy.Upstreams;

namespace Praetor.Proxy.Tests.Upstreams;

/// <summary>A complete response, as a parser has understood it. Each character stands for one byte.</summary>
/// <param name="Headers">The values of all headers that begin with <c>x-</c>, as sorted lines.</param>
/// <param name="Rest">
/// The bytes after the response if the parser would reuse the connection, and otherwise null.
/// </param>
internal sealed record ParsedResponse(int Status, string Headers, string Body, string? Rest)
{
    /// <summary>Parses bytes that arrive in pieces and are followed by a close. Null if they are rejected.</summary>
    public static ParsedResponse? Parse(byte[] bytes, bool isHeadRequest = false, int pieceLength = int.MaxValue)
    {
        var headers = new HeaderDictionary();
        var parser = new ResponseParser(headers, isHeadRequest);
        var body = new StringBuilder();
        var (consumed, arrived) = (0, 0);
        try
        {
            while (true)
            {
                var input = new ReadOnlySequence<byte>(bytes, consumed, arrived - consumed);
                var part = parser.Read(ref input, out var piece);
                consumed = arrived - (int)input.Length;
                body.Append(Encoding.Latin1.GetString(piece.Span));
                if (part == ResponsePart.End || (part == ResponsePart.Incomplete && arrived == bytes.Length))
                {
                    var rest = parser.AllowsReuse ? Encoding.Latin1.GetString(bytes.AsSpan(consumed)) : null;
                    var lines = FormatLines(headers.Select(static it => (it.Key, it.Value.OfType<string>())));
                    return part == ResponsePart.End || parser.EndsWithConnection
                        ? new ParsedResponse(parser.Status, lines, body.ToString(), rest)
                        : null;
                }

                arrived += part == ResponsePart.Incomplete ? Math.Min(pieceLength, bytes.Length - arrived) : 0;
            }
        }
        catch (InvalidResponseException)
        {
            return null;
        }
    }

    public static string FormatLines(IEnumerable<(string Name, IEnumerable<string> Values)> headers) =>
        string.Join(
            '\n',
            headers
                .Where(static it => it.Name.StartsWith("x-", StringComparison.OrdinalIgnoreCase))
                .Select(static it => $"{it.Name.ToLowerInvariant()}: {string.Join('|', it.Values)}")
                .Order(StringComparer.Ordinal)
        );
}
