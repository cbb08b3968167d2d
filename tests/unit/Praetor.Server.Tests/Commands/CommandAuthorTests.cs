using Praetor.Foundation.Wire;
using Praetor.Model.Operations;
using Praetor.Server.Commands;
using Praetor.TestKit.Fuzzing;
using Xunit;

namespace Praetor.Server.Tests.Commands;

public sealed class CommandAuthorTests
{
    // A msgpack map whose only member is "AuthorID": "a".
    private static readonly byte[] Map = [0x81, 0xa8, .. "AuthorID"u8, 0xa1, (byte)'a'];

    [Fact]
    public void Author_is_the_first_member_of_the_command() =>
        Assert.Equal("a", CommandAuthor.Read([(byte)MessageType.Kvs, .. Map]));

    /// <summary>An applied command always has its type byte, so the fuzzer changes only what follows.</summary>
    [Theory]
    [InlineData(MessageType.Kvs)]
    [InlineData(MessageType.ConfigEntry)]
    [FuzzTarget(typeof(CommandAuthor))]
    public void Decoder_survives_broken_commands_with_an_author(MessageType type) =>
        DecoderFuzz.Run<WireFormatException>(
            [Map, [(byte)(0xa0 + Map.Length + 1), 0xa0, .. Map]],
            bytes => CommandAuthor.Read([(byte)type, .. bytes])
        );
}
