namespace Praetor.Foundation.Wire;

/// <summary>
/// A message from the disk or the network is malformed. The reading code catches this exception, and closes the
/// connection or reports the file's name.
/// </summary>
/// <param name="offset">Where, in bytes from the start of the message.</param>
/// <param name="problem">What is wrong there, as a phrase.</param>
public sealed class WireFormatException(int offset, string problem) : Exception($"msgpack: {problem} at byte {offset}")
{
    /// <summary>Where, in bytes from the start of the message.</summary>
    public int Offset { get; } = offset;
}
