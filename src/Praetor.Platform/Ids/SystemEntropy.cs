using System.Runtime.InteropServices;
using System.Security.Cryptography;
using Praetor.Foundation.Ids;

namespace Praetor.Platform.Ids;

/// <summary>
/// The kernel's secure randomness, by getrandom(2). The framework's generator takes it from there too, but loads
/// OpenSSL for it, which is 4 MiB of memory that an agent without TLS does not need.
/// </summary>
public sealed partial class SystemEntropy : IEntropy
{
    private const int Interrupted = 4;

    /// <inheritdoc/>
    public void Fill(Span<byte> bytes)
    {
        if (!OperatingSystem.IsLinux())
        {
            RandomNumberGenerator.Fill(bytes);
            return;
        }

        while (!bytes.IsEmpty)
        {
            var filled = GetRandom(ref MemoryMarshal.GetReference(bytes), (nuint)bytes.Length, flags: 0);
            if (filled >= 0)
            {
                bytes = bytes[(int)filled..];
            }
            else if (Marshal.GetLastPInvokeError() is var error and not Interrupted)
            {
                throw new CryptographicException($"getrandom: {Marshal.GetPInvokeErrorMessage(error)}");
            }
        }
    }

    [LibraryImport("libc", EntryPoint = "getrandom", SetLastError = true)]
    private static partial nint GetRandom(ref byte buffer, nuint length, uint flags);
}
