using System.Security.Cryptography;
using Praetor.Model.Recovery;
using Praetor.TestKit.Fuzzing;
using Praetor.TestKit.Gossip;
using Xunit;
using Hpke = Praetor.Model.Recovery.Hpke;

namespace Praetor.Model.Tests.Recovery;

/// <summary>Only the recovery key opens an identity file, and only a server can write a valid file.</summary>
public sealed class IdentityFileTests
{
    private static readonly ClusterIdentity Identity = new() { CACertificates = "public", CAKey = "private" };
    private static readonly byte[] Hash = SHA256.HashData("snapshot"u8);
    private static readonly RecoveryKey Key = new(SHA256.HashData("key"u8), RecoveryKey.ComputeFingerprint("private"));

    /// <summary>RFC 9180, appendix A.1.1, sequence number 0.</summary>
    [Fact]
    public void Encryption_matches_the_test_vector_of_the_RFC()
    {
        var recipient = Convert.FromHexString("4612c550263fc8ad58375df3f557aac531d26850903e55a9f23f21d8534e8ac8");
        var ephemeral = Convert.FromHexString("52c4a758a802cd8b936eceea314432798d5baf2d7e9235dc084ab1b9cfa2f736");

        var message = Hpke.Seal(
            Hpke.GetPublicKey(recipient),
            ephemeral,
            [.. "Ode on a Grecian Urn"u8],
            [.. "Count-0"u8],
            [.. "Beauty is truth, truth beauty"u8]
        );

        Assert.Equal(
            "37fda3567bdbd628e88668c3c8d7e97d1d1253b6d4ea6d44c150f741f1bf4431"
                + "f938558b5d72f1a23810b4be2ab4f84331acc02fc97babc53a52ae8218a355a96d8770ac83d07bea87e13c512a",
            Convert.ToHexStringLower(message)
        );
    }

    /// <summary>
    /// Operators keep keys and backups for years, so neither format may change. An independent implementation of HPKE,
    /// the npm package @hpke/core, has encrypted this file.
    /// </summary>
    [Fact]
    public void Key_and_file_of_the_first_format_still_open()
    {
        var key = RecoveryKey.Parse(
            "praetor-recovery1-282a8fc049f4a54503420b14b74acb2c68543cf93acac6f0bbb0f91ac9b6df71"
                + "-60832f8bcbd56b68f5daf6f9cce2d575"
        );
        var file = Convert.FromBase64String(
            """
            cHJhZXRvci1pZGVudGl0eTEKkbHG/f2R4vXBf3rV7xhEBBP99t6cjSRFJb3DuwYIRFgWoO6weRtskkUf0oTdn1meCn2+f26+puLS
            0Gx/dK7BEsqt3yLcMgzY+xR12q5ede/CxWg94SKoAdPsHD5oeXpzgUcYV1GIhGrENdTqYhBxpFXrizSEOJm3WxgaiuzD3AhzuSrF
            hhtVxX3TmqhjFAYhYHegL9gk0/vES/5tlVdFHphPcyl2AWpJUzf2PuGEfb1A0FNui5Ym6Fmr2S+jTGNrAJZ/vBaIBfAr8HHMfCMQ
            YnOXZv233i87Ko9LyaGa
            """
        );

        Assert.NotNull(key);
        Assert.Equal(IdentityOutcome.Opened, IdentityFile.Open(file, key, Hash, out var opened));
        Assert.Equal(
            ("dc1", "consul.", "public", "private"),
            (opened.Datacenter, opened.Domain, opened.CACertificates, opened.CAKey)
        );
        Assert.Equal(["a2V5"], opened.GossipKeys);
        Assert.Equal("10.0.0.1:8300", opened.Servers?["s1"]);
    }

    [Fact]
    public void Another_key_is_rejected() =>
        Assert.Equal(
            IdentityOutcome.OtherKey,
            IdentityFile.Open(Seal(Identity), new(SHA256.HashData("other"u8), Key.CAFingerprint), Hash, out _)
        );

    [Fact]
    public void File_cannot_be_moved_to_another_snapshot()
    {
        var file = Seal(Identity);
        var other = SHA256.HashData("a snapshot with the attacker's token"u8);
        Assert.Equal(IdentityOutcome.OtherSnapshot, IdentityFile.Open(file, Key, other, out _));

        other.CopyTo(file, file.AsSpan().IndexOf(Hash));

        Assert.Equal(IdentityOutcome.Damaged, IdentityFile.Open(file, Key, other, out _));
    }

    [Fact]
    public void Public_key_and_CA_certificate_are_not_enough_to_forge_a_file() =>
        Assert.Equal(
            IdentityOutcome.Forged,
            IdentityFile.Open(Seal(Identity with { CAKey = "the attacker's" }), Key, Hash, out _)
        );

    [Fact]
    public void Every_changed_or_missing_byte_is_detected()
    {
        var file = Seal(Identity);
        Assert.Equal(IdentityOutcome.Opened, IdentityFile.Open(file, Key, Hash, out _));
        for (var at = 0; at < file.Length; at++)
        {
            byte[] changed = [.. file];
            changed[at] ^= 0x80;
            Assert.NotEqual(IdentityOutcome.Opened, IdentityFile.Open(changed, Key, Hash, out _));
            Assert.Equal(IdentityOutcome.Damaged, IdentityFile.Open(file[..at], Key, Hash, out _));
        }
    }

    [Fact]
    [FuzzTarget(typeof(RecoveryKey))]
    public void Parser_survives_damaged_recovery_keys() =>
        DecoderFuzz.RunTexts([Key.Text], static text => RecoveryKey.Parse(text) is not null);

    private static byte[] Seal(ClusterIdentity identity) =>
        IdentityFile.Seal(
            identity,
            RecoveryKey.DerivePublicKey(Key.PrivateKey),
            Hash,
            new SeededEntropy(new Random(1))
        );
}
