namespace Praetor.Gossip.Wire;

/// <summary>The outermost layer: the name of the pool.</summary>
internal static class Label
{
    /// <summary>Returns the size of a label on the wire in bytes, including its header.</summary>
    public static int ComputeOverhead(ReadOnlySpan<byte> label) => label.IsEmpty ? 0 : 2 + label.Length;

    /// <summary>Writes the label, and returns what is left of the output.</summary>
    public static Span<byte> Write(ReadOnlySpan<byte> label, Span<byte> output)
    {
        if (label.IsEmpty)
        {
            return output;
        }

        output[0] = (byte)MessageKind.Label;
        output[1] = (byte)label.Length;
        label.CopyTo(output[2..]);
        return output[(2 + label.Length)..];
    }

    /// <summary>Verifies the label and returns the bytes after it.</summary>
    /// <param name="bytes">A packet, or the start of a stream that holds all of the label.</param>
    /// <param name="label">The pool's label, or empty if it has none.</param>
    /// <exception cref="GossipFormatException">The label is wrong, missing, unexpected or truncated.</exception>
    public static ReadOnlySpan<byte> Strip(ReadOnlySpan<byte> bytes, ReadOnlySpan<byte> label)
    {
        if (bytes.IsEmpty || bytes[0] != (byte)MessageKind.Label)
        {
            return label.IsEmpty ? bytes : throw new GossipFormatException(GossipFault.Label, "the label is missing");
        }

        if (bytes.Length < 2 || bytes[1] == 0 || bytes.Length < 2 + bytes[1])
        {
            throw new GossipFormatException(GossipFault.Malformed, "a truncated or empty label");
        }

        return bytes.Slice(2, bytes[1]).SequenceEqual(label)
            ? bytes[(2 + bytes[1])..]
            : throw new GossipFormatException(GossipFault.Label, "the label belongs to another gossip pool");
    }
}
