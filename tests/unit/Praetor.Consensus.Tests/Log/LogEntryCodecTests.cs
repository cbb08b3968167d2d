using System.Buffers;
using Praetor.Consensus.Core;
using Praetor.Consensus.Log;
using Praetor.Consensus.Tests.Captures;
using Praetor.Foundation.Wire;
using Praetor.TestKit.Fuzzing;
using Xunit;

namespace Praetor.Consensus.Tests.Log;

public sealed class LogEntryCodecTests
{
    [Fact]
    public void Entries_of_a_real_log_store_decode_and_encode_to_the_same_bytes()
    {
        var kinds = new HashSet<int>();
        foreach (var (id, type, index, data, stored) in Capture.LogEntries())
        {
            var reader = new MsgPackReader(stored);
            var entry = LogEntryCodec.Read(ref reader);
            Assert.True(reader.IsAtEnd, id);
            Assert.Equal((type, index), ((int)entry.Type, entry.Index.Value));
            Assert.Equal(data, entry.Data.ToArray());
            Assert.Equal(stored, Encode(entry));
            kinds.Add(type);
        }

        Assert.Equal([0, 1, 4, 5], kinds.Order());
    }

    [Fact]
    public void A_real_configuration_decodes_and_encodes_to_the_same_bytes()
    {
        var (_, _, _, data, _) = Capture.LogEntries().Single(entry => entry.Type == (int)LogEntryType.Configuration);
        var configuration = ConfigurationCodec.Decode(data);
        Assert.Equal(
            ["127.0.0.1:8300", "127.0.0.3:8300", "127.0.0.2:8300"],
            configuration.Servers.Select(server => server.Address)
        );
        Assert.Equal(3, configuration.VoterCount);
        Assert.Equal("abc0ccae-150a-3a2e-367f-2d4d062dbaa0", configuration.Servers[2].Id.Value);
        Assert.Equal(data, ConfigurationCodec.Encode(configuration).ToArray());
    }

    [Fact]
    [FuzzTarget(typeof(LogEntryCodec))]
    public void Broken_entries_are_read_or_rejected() =>
        DecoderFuzz.Run<WireFormatException>(
            [.. Capture.LogEntries().Select(static entry => entry.Stored).Where(static bytes => bytes.Length < 500)],
            static bytes =>
            {
                var reader = new MsgPackReader(bytes);
                LogEntryCodec.Read(ref reader);
            }
        );

    [Fact]
    [FuzzTarget(typeof(ConfigurationCodec))]
    public void Broken_configurations_are_read_or_rejected() =>
        DecoderFuzz.Run<WireFormatException>(
            [Capture.LogEntries().Single(static entry => entry.Type == 5).Data],
            static bytes => ConfigurationCodec.Decode(bytes)
        );

    private static byte[] Encode(LogEntry entry)
    {
        var output = new ArrayBufferWriter<byte>();
        LogEntryCodec.Write(entry, new MsgPackWriter(output));
        return output.WrittenSpan.ToArray();
    }
}
