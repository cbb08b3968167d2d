namespace Praetor.Foundation.Archives;

/// <summary>
/// Returns the bytes that were already read from a stream, and then the rest of that stream. It leaves the stream open.
/// </summary>
internal sealed class PrefixedStream(ReadOnlyMemory<byte> prefix, Stream rest) : SequentialReadStream
{
    private ReadOnlyMemory<byte> _prefix = prefix;

    public override async ValueTask<int> ReadAsync(
        Memory<byte> buffer,
        CancellationToken cancellationToken = default
    ) => TryTake(buffer.Span, out var taken) ? taken : await rest.ReadAsync(buffer, cancellationToken);

    public override int Read(Span<byte> buffer) => TryTake(buffer, out var taken) ? taken : rest.Read(buffer);

    private bool TryTake(Span<byte> buffer, out int taken)
    {
        taken = Math.Min(buffer.Length, _prefix.Length);
        _prefix.Span[..taken].CopyTo(buffer);
        _prefix = _prefix[taken..];
        return taken > 0;
    }
}
