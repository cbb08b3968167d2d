namespace Praetor.TestKit.Network;

/// <summary>A connection whose peer discards what it receives, sends the given bytes, and closes.</summary>
public sealed class ScriptedConnection(byte[] sent) : MemoryStream(sent)
{
    public override void Write(byte[] buffer, int offset, int count) { }

    public override void Write(ReadOnlySpan<byte> buffer) { }
}
