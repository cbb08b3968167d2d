using System.Runtime.InteropServices;

namespace Praetor.Processes.Self;

/// <summary>
/// Writes to standard output or standard error with write(2). A <see cref="FileStream"/> keeps its own position, and
/// would overwrite what other processes write to the same file.
/// </summary>
/// <param name="fail">Handles a failed write. On Unix, the exception's HResult is the error's number.</param>
internal sealed partial class DescriptorStream(int descriptor, Action<IOException> fail) : Stream
{
    // The values of EINTR, POLLOUT and EAGAIN.
    private const int Interrupted = 4;
    private const short Writable = 4;
    private static readonly int WouldBlock = OperatingSystem.IsMacOS() ? 35 : 11;

    // Keeps the long lines of two logs apart, because a pipe takes only 4 KiB at once. Each descriptor has one lock.
    private static readonly Lock[] Gates = [new(), new()];

    public override bool CanRead => false;

    public override bool CanSeek => false;

    public override bool CanWrite => true;

    public override long Length => throw new NotSupportedException();

    public override long Position
    {
        get => throw new NotSupportedException();
        set => throw new NotSupportedException();
    }

    public override void Write(byte[] buffer, int offset, int count) => Write(buffer.AsSpan(offset, count));

    public override void Write(ReadOnlySpan<byte> buffer)
    {
        try
        {
            lock (Gates[descriptor - 1])
            {
                WriteLocked(buffer);
            }
        }
        catch (IOException failure)
        {
            fail(failure);
        }
    }

    private void WriteLocked(ReadOnlySpan<byte> bytes)
    {
        if (OperatingSystem.IsWindows())
        {
            using var console = descriptor == 1 ? Console.OpenStandardOutput() : Console.OpenStandardError();
            console.Write(bytes);
            return;
        }

        while (!bytes.IsEmpty)
        {
            var count = WriteSome(descriptor, bytes, bytes.Length);
            var error = Marshal.GetLastPInvokeError();
            if (count >= 0)
            {
                bytes = bytes[(int)count..];
            }
            else if (error == WouldBlock)
            {
                // A parent such as Node.js has made the pipe non-blocking.
                var request = new PollRequest(descriptor, Writable, Results: 0);
                _ = Poll(ref request, count: 1, timeout: -1);
            }
            else if (error != Interrupted)
            {
                throw new IOException(Marshal.GetPInvokeErrorMessage(error), error);
            }
        }
    }

    public override void Flush() { }

    public override int Read(byte[] buffer, int offset, int count) => throw new NotSupportedException();

    public override long Seek(long offset, SeekOrigin origin) => throw new NotSupportedException();

    public override void SetLength(long value) => throw new NotSupportedException();

    [LibraryImport("libc", EntryPoint = "write", SetLastError = true)]
    private static partial nint WriteSome(int descriptor, ReadOnlySpan<byte> bytes, nint count);

    [LibraryImport("libc", EntryPoint = "poll")]
    private static partial int Poll(ref PollRequest request, nuint count, int timeout);

    private readonly record struct PollRequest(int Descriptor, short Events, short Results);
}
