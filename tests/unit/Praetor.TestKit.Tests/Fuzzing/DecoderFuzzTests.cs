using Praetor.TestKit.Fuzzing;
using Xunit;

namespace Praetor.TestKit.Tests.Fuzzing;

public sealed class DecoderFuzzTests
{
    [Fact]
    public void Saved_inputs_are_tried_after_the_valid_inputs_and_before_the_new_ones()
    {
        // Large enough from the start: memory for growing it would be counted as the decoder's.
        var tried = new List<byte[]>(DecoderFuzz.Rounds + 10);

        DecoderFuzz.Run(
            [
                [1],
            ],
            bytes =>
            {
                tried.Add(bytes);
                return true;
            },
            test: "Decoder_survives_broken_binary_times"
        );

        Assert.Equal(["01", "010401800ED78AEC0000000000003C"], tried.Take(2).Select(Convert.ToHexString));
    }
}
