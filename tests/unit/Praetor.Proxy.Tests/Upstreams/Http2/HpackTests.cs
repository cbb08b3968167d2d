using Praetor.Proxy.Upstreams;
using Praetor.Proxy.Upstreams.Http2;
using Praetor.TestKit.Fuzzing;
using Xunit;

namespace Praetor.Proxy.Tests.Upstreams.Http2;

public sealed class HpackTests
{
    // RFC 7541, appendix C.6, after a change of the table's size to the 256 bytes that this example assumes.
    private static readonly byte[][] Responses =
    [
        Convert.FromHexString(
            "3fe101488264025885aec3771a4b6196d07abe941054d444a8200595040b8166e082a62d1bff6e919d29ad171863c78f0b97c8e9ae82ae43d3"
        ),
        Convert.FromHexString("4883640effc1c0bf"),
        Convert.FromHexString(
            "88c16196d07abe941054d444a8200595040b8166e084a62d1bffc05a839bd9ab77ad94e7821dd7f2e6c7b335dfdfcd5b3960d5af27087f"
                + "3672c1ab270fb5291f9587316065c003ed4ee5b1063d5007"
        ),
    ];

    [Fact]
    public void Responses_of_the_RFC_are_decoded_and_evict_old_entries()
    {
        var decoder = new HpackDecoder();
        decoder.Decode(Responses[0]);

        Assert.Equal((":status", "307"), decoder.Decode(Responses[1])?[0]);
        Assert.Equal(
            [
                (":status", "200"),
                ("cache-control", "private"),
                ("date", "Mon, 21 Oct 2013 20:13:22 GMT"),
                ("location", "https://www.example.com"),
                ("content-encoding", "gzip"),
                ("set-cookie", "foo=ASDJKHQKBZXOQWEOPIUAXQWEOIU; max-age=3600; version=1"),
            ],
            decoder.Decode(Responses[2])
        );
        Assert.Throws<InvalidResponseException>(() => decoder.Decode([0x80 + 61 + 4]));
    }

    /// <summary>The Python library hpack has encoded the bytes from 0 to 255.</summary>
    [Fact]
    public void Huffman_code_covers_every_byte()
    {
        const string Encoded =
            "/8f//Y///+L///4////k///+X///5v///n///+j//+r////z///6f///q////9///+v///7P///t///+7///7////w////H///8v"
            + "////v///z////T///9f///2////f///+P///5////r///+1P4/n/r/yr8f6/r+/n/f0suwAImWm3HXn7n3//IP+/8/9Q3b1/BhxY"
            + "8mXNn0adWvZt3b+HHl+c/3/3//w/+f/kX/9HGSQss05unWimo9faxCbe/jz69//7/n/7/9////z//m//9L//n//6P//T//9T//1f"
            + "//s//+t//9r//7f//3P//u///e///r//+////Z///b//6///4P//7v//w///i///H//+T//uf/+x//+X//2f//zf//n///v//9r/"
            + "/u//9P//t//+5//+j//9P//e///V//7v//vf//4f/9///3///1///s//8H//h//+D//xf//t//+H//93//7//+r//4v//j//+T//"
            + "+H//y///N///H///g///4f/+v//j//8///8v//o///2f//8X///H///yf//97///v///8v//+P//+3//l//4///+b///wf//+H//"
            + "/n///8X//+X//k//8v///R///0////7///4////J///5f/+z///P//t//83//0//+f//0f//z//+r//6///93//+////T///X///"
            + "q///p///1///+b///s///7f///P///6P///T///6v///X////3///s///9v///u///9////w///7vw==";

        Assert.Equal(
            Enumerable.Range(0, 256),
            HpackHuffman.Decode(Convert.FromBase64String(Encoded)).Select(it => (int)it)
        );
    }

    [Theory]
    [InlineData("80")] // The index 0.
    [InlineData("be")] // An index beyond the table.
    [InlineData("3fe21f")] // A table of 4,097 bytes.
    [InlineData("0805")] // A text that ends early.
    [InlineData("ffffffffffff7f")] // A number that overflows.
    [InlineData("088118")] // Padding with zeros.
    [InlineData("0881ff")] // A whole byte of padding.
    [InlineData("0884ffffffff")] // The code for the end of a text.
    public void Malformed_block_is_rejected(string block) =>
        Assert.Throws<InvalidResponseException>(() => new HpackDecoder().Decode(Convert.FromHexString(block)));

    [Fact]
    public void Block_with_too_many_headers_is_dropped_but_still_changes_the_table()
    {
        var decoder = new HpackDecoder();

        Assert.Null(decoder.Decode([.. Enumerable.Repeat((byte)0x88, 1000), 0x40, 1, (byte)'a', 1, (byte)'b']));
        Assert.Equal([("a", "b")], decoder.Decode([0xbe]));
    }

    [Theory]
    [InlineData(0)]
    [InlineData(126)]
    [InlineData(127)]
    [InlineData(255)]
    [InlineData(20_000)]
    public void Encoded_headers_have_lowercase_names_and_unchanged_values(int length)
    {
        var value = new string('é', length);
        using var block = new HeaderBlock();
        block.Add("X-Own", value);
        block.Add("User-Agent", "A");
        block.Add("Accept-Charset", "B");

        Assert.Equal(
            [("x-own", value), ("user-agent", "A"), ("accept-charset", "B")],
            new HpackDecoder().Decode(block.Bytes)
        );
    }

    [Fact]
    [FuzzTarget(typeof(HpackDecoder))]
    [FuzzTarget(typeof(HpackHuffman))]
    public void Damaged_header_block_is_decoded_or_rejected() =>
        DecoderFuzz.Run<InvalidResponseException>(
            [Responses[0], [.. Responses.SelectMany(static it => it)]],
            static bytes => new HpackDecoder().Decode(bytes)
        );
}
