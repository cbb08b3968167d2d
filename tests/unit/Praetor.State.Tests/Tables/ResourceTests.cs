using Praetor.State.Tables;
using Praetor.TestKit.Fuzzing;
using Xunit;
using static Praetor.TestKit.Wire.ProtobufMessage;

namespace Praetor.State.Tests.Tables;

public sealed class ResourceTests
{
    /// <summary>A message that is not recognized has no UID. No message may throw an exception.</summary>
    [Fact]
    [FuzzTarget(typeof(Resource))]
    public void Any_message_becomes_a_resource()
    {
        byte[] type = [.. Field(1, "catalog"), .. Field(2, "v1"), .. Field(3, "Service")];
        byte[] id = [.. Field(1, "01H0000000000000000000000A"), .. Field(2, "web"), .. Field(3, type)];

        DecoderFuzz.Run(
            [
                [.. Field(1, id), .. Field(3, "11")],
            ],
            static bytes => Resource.Parse(bytes).Uid is not null
        );
    }
}
