using System.Text;
using Praetor.Foundation.Hcl;
using Praetor.Foundation.Wire;

namespace Praetor.Cli.Running;

/// <summary>Prepares a user's JSON for the decoders of request bodies, which ignore everything after the first value.</summary>
public static class JsonDocuments
{
    private static readonly RepeatedKeys Repeated = new(isMerged: static _ => false, isCollected: static _ => false);

    /// <exception cref="JsonFormatException">The text is not JSON, or has a second document.</exception>
    public static byte[] ToSingleValue(string text)
    {
        var json = Encoding.UTF8.GetBytes(text);
        return GoJsonGrammar.FirstValue(json).Length == json.AsSpan().Trim(" \t\r\n"u8).Length
            ? json
            : throw new JsonFormatException(
                "more text follows the first JSON document. Put each document into a file of its own"
            );
    }

    /// <exception cref="JsonFormatException">Like <see cref="ToSingleValue"/>, and for a key with two values.</exception>
    public static byte[] ToSingleObject(string text)
    {
        var json = ToSingleValue(text);
        return JsonTree.TryRead(text, out var root, out _) && Repeated.Validate(root) is { } repeated
            ? throw new JsonFormatException(repeated)
            : json;
    }
}
