namespace Praetor.TestKit.Fuzzing;

/// <summary>What a test has passed to <see cref="DecoderFuzz"/>, for use by another fuzzer.</summary>
/// <param name="Corpus">The valid messages and the saved inputs.</param>
/// <param name="Decode">Throws if the decoder fails or uses too much memory, but not if it rejects the input.</param>
public sealed record FuzzTest(string Name, IReadOnlyList<byte[]> Corpus, Action<byte[]> Decode);
