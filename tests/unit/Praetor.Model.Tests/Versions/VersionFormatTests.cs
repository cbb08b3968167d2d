using Praetor.Model.Membership;
using Praetor.Model.Versions;
using Xunit;

namespace Praetor.Model.Tests.Versions;

/// <summary>Other releases read these two formats, so they must never change.</summary>
public sealed class VersionFormatTests
{
    [Theory]
    [InlineData("1.16.4:f8cda0a9", 0)]
    [InlineData("1.20.0:cv12:praetor-1.11.0", 12)]
    public void Build_tag_has_the_supported_version(string build, int version) =>
        Assert.Equal(version, MemberVersion.ReadClusterVersion(new SortedList<string, string> { ["build"] = build }));

    [Theory]
    [InlineData("1 auto 0", 1, false, 0)]
    [InlineData("0 held here", 0, true, 70)]
    [InlineData("2 auto 31 later-word", 2, false, 31)]
    [InlineData("-1 auto 0", int.MaxValue, false, 0)]
    public void Version_record_is_parsed_into_version_hold_flag_and_downgrade_index(
        string value,
        int version,
        bool isHeld,
        ulong loweredAt
    ) =>
        Assert.Equal(
            new VersionRecord(version, isHeld, loweredAt),
            VersionRecord.Read(new() { Value = value, ModifyIndex = 70 })
        );

    [Theory]
    [InlineData(0, true, "0 held here")]
    [InlineData(1, true, "1 held 31")]
    [InlineData(2, false, "2 auto 31")]
    public void Stored_downgrade_index_changes_only_when_the_version_drops(int version, bool isHeld, string value) =>
        Assert.Equal(value, new VersionRecord(1, IsHeld: false, LoweredAt: 31).ChangeTo(version, isHeld).Entry?.Value);
}
