using System.Text;
using Praetor.Foundation.Files;
using Praetor.Foundation.Limits;
using Xunit;

namespace Praetor.Foundation.Tests.Files;

public sealed class UserInputTests
{
    [Theory]
    [InlineData("61e4")]
    [InlineData("efbbbf61e462")]
    [InlineData("61c3")]
    [InlineData("fffe610000d86200")]
    [InlineData("feff0061dc00")]
    [InlineData("fffe610062")]
    [InlineData("fffe000000001100")]
    public async Task Invalid_bytes_are_rejected_also_after_a_byte_order_mark(string hex)
    {
        var bytes = Convert.FromHexString(hex);

        var rejection = Assert.Throws<UserInputException>(() => UserInput.ToText(bytes, "a.hcl"));

        Assert.Equal("read a.hcl: the text is not valid UTF-8. Save it as UTF-8", rejection.Message);
        await Assert.ThrowsAsync<UserInputException>(() => ReadFirstLineAsync(bytes));
    }

    [Theory]
    [InlineData("efbfbd")]
    [InlineData("fffefdff")]
    public void Replacement_character_in_a_valid_file_is_kept(string hex) =>
        Assert.Equal("\ufffd", UserInput.ToText(Convert.FromHexString(hex), "a"));

    [Fact]
    public void Input_at_the_limit_is_read_and_one_more_byte_is_rejected()
    {
        Assert.Equal(2048, UserInput.ReadBytes(new MemoryStream(new byte[2048]), "a", 2048).Length);

        var rejection = Assert.Throws<UserInputException>(() =>
            UserInput.ReadBytes(new MemoryStream(new byte[2049]), "a", 2048)
        );

        Assert.Equal("file too large: the limit is 2 KiB", rejection.Reason);
    }

    [Fact]
    public async Task First_line_honours_a_byte_order_mark_and_has_a_limit()
    {
        Assert.Equal(
            "ä",
            await ReadFirstLineAsync([.. Encoding.Unicode.Preamble, .. Encoding.Unicode.GetBytes("ä\r\nb")])
        );
        await Assert.ThrowsAsync<UserInputException>(() =>
            ReadFirstLineAsync(new byte[SizeLimits.Files.LineBytes + 1])
        );
    }

    [Theory]
    [InlineData(
        "a.hcl~ a.hcl.bak a.hcl.BAK a.hcl.dpkg-old a.json.rpmnew .#a.hcl #a.hcl# ._a.hcl .a.hcl.swp .DS_Store",
        true
    )]
    [InlineData("a.hcl a.json .secret.hcl a.conf a backup.hcl old", false)]
    public void Files_of_editors_are_recognized_by_their_names(string names, bool isOfEditor) =>
        Assert.All(names.Split(' '), name => Assert.Equal(isOfEditor, EditorFiles.Contains($"/etc/.d/{name}")));

    private static Task<string> ReadFirstLineAsync(byte[] bytes) =>
        UserInput.ReadFirstLineAsync(new MemoryStream(bytes), "a", CancellationToken.None);
}
