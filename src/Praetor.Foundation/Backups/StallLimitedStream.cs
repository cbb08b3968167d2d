using Praetor.Foundation.Archives;
using Praetor.Foundation.Loops;

namespace Praetor.Foundation.Backups;

/// <summary>Reads a stored file, and throws an <see cref="IOException"/> if the store stops sending data.</summary>
/// <param name="content">The file's content. The caller remains responsible for disposing it.</param>
/// <param name="time">The clock.</param>
internal sealed class StallLimitedStream(Stream content, TimeProvider time) : SequentialReadStream
{
    // Far above the pauses of a busy store or of TCP's retransmissions.
    private static readonly TimeSpan StallMax = TimeSpan.FromMinutes(1);

    public override async ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default)
    {
        using var late = new ResettableTimeout(StallMax, time, cancellationToken);
        try
        {
            return await content.ReadAsync(buffer, late.Token);
        }
        catch (OperationCanceledException stalled) when (late.IsOver)
        {
            throw new IOException("the store has sent nothing for a minute", stalled);
        }
    }

    public override int Read(Span<byte> buffer) => throw new NotSupportedException();
}
