using System.Globalization;
using Praetor.Rpc.Yamux;
using Xunit;

namespace Praetor.Rpc.Tests.Yamux;

public sealed class YamuxHeaderTests
{
    /// <summary>Frames between Consul's agents: type, flags, stream, length and the bytes of the header.</summary>
    public static TheoryData<string> Captured =>
        [.. File.ReadLines(Path.Combine(AppContext.BaseDirectory, "Captures/yamux-frames.txt"))];

    [Theory]
    [MemberData(nameof(Captured))]
    public void Captured_headers_are_read_and_written_byte_for_byte(string line)
    {
        var parts = line.Split(' ');
        var bytes = Convert.FromHexString(parts[4]);

        var header = YamuxHeader.Read(bytes);
        var written = new byte[YamuxHeader.Size];
        header.Write(written);

        Assert.Equal(parts[0], header.Type.ToString(), ignoreCase: true);
        Assert.Equal(
            (Number(parts[1]), Number(parts[2]), Number(parts[3])),
            ((uint)header.Flags, header.Stream, header.Length)
        );
        Assert.Equal(bytes, written);
    }

    [Theory]
    [InlineData("010000000000000000000000")]
    [InlineData("000400000000000000000000")]
    public void Other_versions_and_types_are_rejected(string hex) =>
        Assert.Throws<YamuxException>(() => YamuxHeader.Read(Convert.FromHexString(hex)));

    private static uint Number(string text) => uint.Parse(text, CultureInfo.InvariantCulture);
}
