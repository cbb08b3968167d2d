using System.Globalization;
using System.Runtime.CompilerServices;
using System.Runtime.ExceptionServices;
using System.Text;

namespace Praetor.TestKit.Fuzzing;

/// <summary>
/// Feeds a decoder <see cref="Rounds"/> broken messages and those that once broke it. Each is decoded, or rejected by
/// the exception that the decoder's callers catch; anything else fails with the bytes, and so does memory out of
/// proportion.
/// </summary>
/// <remarks>
/// What failed goes into <c>Kept/NAME.txt</c>, where NAME is the test's: a line of hexadecimal digits for each message.
/// PRAETOR_FUZZ_ROUNDS=1000000 tries more.
/// </remarks>
public static class DecoderFuzz
{
    /// <summary>
    /// A byte of msgpack is at most one empty element of an array of records, which costs a reference and, where it is
    /// a map instead of a nil, one of the largest records: some 400 bytes; JSON adds the lists it grows.
    /// </summary>
    private const int BytesPerByteMax = 2048;

    // A decoder needs microseconds. Three rounds of the watch, since a process that was stopped for a while sees at
    // most one.
    private static readonly TimeSpan WatchInterval = TimeSpan.FromSeconds(20);
    private const int WatchesMax = 3;

    [ThreadStatic]
    private static List<FuzzTest>? Collected;

    /// <summary>How many messages each decoder gets.</summary>
    public static int Rounds { get; } =
        int.TryParse(
            Environment.GetEnvironmentVariable("PRAETOR_FUZZ_ROUNDS"),
            CultureInfo.InvariantCulture,
            out var rounds
        )
            ? rounds
            : (Effort.IsFull ? 200_000 : 2_000);

    /// <summary>Runs a decoder that rejects input with an exception.</summary>
    /// <typeparam name="TRejection">The one exception that rejects a message.</typeparam>
    /// <param name="corpus">Good messages.</param>
    /// <param name="decode">Decodes one message.</param>
    /// <param name="bytesAllowed">
    /// Memory that a message may take whatever its size, such as a buffer of fixed size.
    /// </param>
    /// <param name="test">The test's name, which the compiler fills in.</param>
    public static void Run<TRejection>(
        IReadOnlyList<byte[]> corpus,
        Action<byte[]> decode,
        long bytesAllowed = 64 * 1024,
        [CallerMemberName] string test = ""
    )
        where TRejection : Exception =>
        Run(
            corpus,
            bytes =>
            {
                try
                {
                    decode(bytes);
                    return true;
                }
                catch (TRejection)
                {
                    return false;
                }
            },
            bytesAllowed,
            test
        );

    /// <summary>Runs a decoder that says whether it could read a message.</summary>
    /// <param name="corpus">Good messages.</param>
    /// <param name="decode">Decodes one message, and says whether that was possible.</param>
    /// <param name="bytesAllowed">
    /// Memory that a message may take whatever its size, such as a buffer of fixed size.
    /// </param>
    /// <param name="test">The test's name, which the compiler fills in.</param>
    public static void Run(
        IReadOnlyList<byte[]> corpus,
        Func<byte[], bool> decode,
        long bytesAllowed = 64 * 1024,
        [CallerMemberName] string test = ""
    )
    {
        if (Collected is not null)
        {
            Collected.Add(new(test, [.. corpus, .. Kept(test)], bytes => Attempt(bytes, decode, bytesAllowed)));
            return;
        }

        var mutator = new Mutator(new Random(TestSeeds.Shift(1)), corpus);
        var now = (Bytes: Array.Empty<byte>(), Watches: 0);
        using var watch = new Timer(_ => Watch(ref now, test), null, WatchInterval, WatchInterval);
        var read = 0;
        foreach (var bytes in corpus.Concat(Kept(test)).Concat(Enumerable.Range(0, Rounds).Select(_ => mutator.Next())))
        {
            now = (bytes, 0);
            read += Attempt(bytes, decode, bytesAllowed) ? 1 : 0;
        }

        if (read == 0)
        {
            throw new InvalidOperationException($"{test}: no message was read, not even a good one.");
        }
    }

    /// <summary>Runs a decoder of texts that says whether it could read one.</summary>
    /// <param name="corpus">Good texts.</param>
    /// <param name="decode">Decodes one text, and says whether that was possible.</param>
    /// <param name="bytesAllowed">Memory that a text may take whatever its length.</param>
    /// <param name="test">The test's name, which the compiler fills in.</param>
    public static void RunTexts(
        IReadOnlyList<string> corpus,
        Func<string, bool> decode,
        long bytesAllowed = 64 * 1024,
        [CallerMemberName] string test = ""
    ) =>
        Run(
            [.. corpus.Select(Encoding.UTF8.GetBytes)],
            bytes => decode(Encoding.UTF8.GetString(bytes)),
            bytesAllowed,
            test
        );

    /// <summary>Runs a decoder that reads a stream, and rejects input with an exception.</summary>
    /// <typeparam name="TRejection">The one exception that rejects a message.</typeparam>
    /// <param name="corpus">Good messages.</param>
    /// <param name="decode">Decodes one message from a stream that is never waited for, such as one in memory.</param>
    /// <param name="bytesAllowed">Memory that a message may take whatever its size.</param>
    /// <param name="test">The test's name, which the compiler fills in.</param>
    public static void RunStreams<TRejection>(
        IReadOnlyList<byte[]> corpus,
        Func<byte[], Task> decode,
        long bytesAllowed = 64 * 1024,
        [CallerMemberName] string test = ""
    )
        where TRejection : Exception =>
        Run<TRejection>(
            corpus,
            bytes =>
            {
                var reading = decode(bytes);
                if (!reading.IsCompleted)
                {
                    throw new InvalidOperationException("The decoder waits for more than the message.");
                }

                if (reading.Exception?.InnerException is { } rejection)
                {
                    ExceptionDispatchInfo.Throw(rejection);
                }
            },
            bytesAllowed,
            test
        );

    /// <summary>
    /// Returns the decoders of the tests that an action calls, instead of running the decoders. Each decoder must stay
    /// usable after its test method has returned.
    /// </summary>
    public static IReadOnlyList<FuzzTest> Collect(Action callTests)
    {
        Collected = [];
        try
        {
            callTests();
            return Collected;
        }
        finally
        {
            Collected = null;
        }
    }

    private static bool Attempt(byte[] bytes, Func<byte[], bool> decode, long bytesAllowed)
    {
        var before = GC.GetAllocatedBytesForCurrentThread();
        bool isRead;
        try
        {
            isRead = decode(bytes);
        }
        catch (Exception crash)
        {
            throw new InvalidOperationException($"The decoder fails on {Convert.ToHexString(bytes)}", crash);
        }

        var allocated = GC.GetAllocatedBytesForCurrentThread() - before;
        return allocated <= bytesAllowed + bytes.Length * (long)BytesPerByteMax
            ? isRead
            : throw new InvalidOperationException($"{allocated} bytes of memory for {Convert.ToHexString(bytes)}");
    }

    private static void Watch(ref (byte[] Bytes, int Watches) now, string test)
    {
        if (++now.Watches >= WatchesMax)
        {
            Environment.FailFast($"{test}: the decoder does not end on {Convert.ToHexString(now.Bytes)}");
        }
    }

    private static IEnumerable<byte[]> Kept(string test, [CallerFilePath] string here = "")
    {
        var file = Path.Combine(Path.GetDirectoryName(here)!, "Kept", $"{test}.txt"); // A source file has a directory.
        return File.Exists(file) ? File.ReadLines(file).Select(Convert.FromHexString) : [];
    }
}
