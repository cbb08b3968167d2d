using Praetor.Model.Membership;
using Praetor.Model.Versions;
using Xunit;

namespace Praetor.Model.Tests.Versions;

/// <summary>Other releases read these two formats, so they must never change.</summary>
public sealed class VersionFormatTests
{
    [Theory]
    [InlineData("", 0, "1.16")]
    [InlineData("1.7.3:", 0, "1.16")]
    [InlineData("1.16.4:f8cda0a9", 0, "1.16")]
    [InlineData("1.19.1:", 0, "1.16")]
    [InlineData("1.19.2:", 0, "1.19.2")]
    [InlineData("1.21.5:f8cda0a9", 0, "1.19.2")]
    [InlineData("1.22.0:", 0, "1.22")]
    [InlineData("1.23.0dev:", 0, "1.22")]
    [InlineData("2.0.0:", 0, "1.22")]
    [InlineData("1.20.0:praetor-0.1.0", 0, "1.16")]
    [InlineData("1.20.0:cv0:praetor-0.9.0", 0, "1.16")]
    [InlineData("1.20.0:cv12:praetor-1.11.0", 12, "")]
    public void Build_tag_has_the_supported_level(string build, int version, string release)
    {
        var level = MemberVersion.ReadLevel(new SortedList<string, string> { ["build"] = build });

        Assert.Equal((version, release), (level.Version, level.ConsulRelease));
    }

    [Theory]
    [InlineData("0 auto 31", "1.22", "0 auto 31 1.22")]
    [InlineData("1 auto 31", "1.22", "0 auto here 1.22")]
    [InlineData("0 auto 31 1.22", "1.19.2", "0 auto here 1.19.2")]
    [InlineData("0 auto 31 1.19.2", "1.16", "0 auto here")]
    public void Change_to_an_earlier_Consul_release_is_a_lowering(string before, string release, string after)
    {
        var level = FeatureLevel.FromVersion(ClusterVersions.Consul, release);

        var entry = VersionRecord.Read(new() { Value = before }).ChangeTo(level, isHeld: false).Entry;

        Assert.Equal(after, entry?.Value);
        Assert.Equal(level, VersionRecord.Read(entry).Level);
    }

    [Theory]
    [InlineData("v1.22.1")]
    [InlineData("1.23.0-dev")]
    public void Release_is_read_as_Consul_prints_it(string text) =>
        Assert.Equal(FeatureLevel.Consul122, FeatureLevel.ParseConsul(text));

    [Theory]
    [InlineData("1.0")]
    [InlineData("22")]
    [InlineData("latest")]
    public void Text_that_is_no_supported_Consul_release_is_rejected(string text) =>
        Assert.Null(FeatureLevel.ParseConsul(text));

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
            new VersionRecord(FeatureLevel.FromVersion(version), isHeld, loweredAt),
            VersionRecord.Read(new() { Value = value, ModifyIndex = 70 })
        );

    [Theory]
    [InlineData(0, true, "0 held here")]
    [InlineData(1, true, "1 held 31")]
    [InlineData(2, false, "2 auto 31")]
    public void Stored_downgrade_index_changes_only_when_the_version_drops(int version, bool isHeld, string value) =>
        Assert.Equal(
            value,
            new VersionRecord(FeatureLevel.V1, IsHeld: false, LoweredAt: 31)
                .ChangeTo(FeatureLevel.FromVersion(version), isHeld)
                .Entry?.Value
        );
}
