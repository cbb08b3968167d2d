using System.Buffers;
using Praetor.Model.AutoConfig;
using Xunit;

namespace Praetor.Model.Tests.Captures;

/// <summary>A client agent of Consul 1.16.4 gets its certificate in both ways.</summary>
public sealed class AutoConfigCaptureTests
{
    [Fact]
    public void Request_and_reply_of_auto_config_keep_their_bytes()
    {
        var (method, capture) = (AutoConfigMethods.InitialConfiguration, Capture.AutoConfig[1]);
        var (request, reply) = (new ArrayBufferWriter<byte>(), new ArrayBufferWriter<byte>());

        method.EncodeRequest(request, method.DecodeRequest(capture.Bytes));
        method.EncodeReply(reply, method.DecodeReply(capture.Reply));

        Assert.Equal(capture.Bytes, request.WrittenSpan.ToArray());
        Assert.Equal(capture.Reply, reply.WrittenSpan.ToArray());
    }

    [Fact]
    public void Roots_are_the_same_in_both_replies()
    {
        var signed = AutoConfigMethods.Sign.DecodeReply(Capture.AutoConfig[0].Reply);
        var configured = AutoConfigMethods.InitialConfiguration.DecodeReply(Capture.AutoConfig[1].Reply);

        Assert.Equal(configured.CARoots, AutoConfigForms.From(signed.ConnectCARoots!));
        Assert.Equal(configured.ExtraCACertificates, signed.ManualCARoots!);
        Assert.Equal(("c2", true), (signed.IssuedCert?.Agent, signed.VerifyServerHostname));
    }

    [Fact]
    public void Request_of_auto_encrypt_keeps_its_bytes()
    {
        var request = new ArrayBufferWriter<byte>();
        AutoConfigMethods.Sign.EncodeRequest(request, AutoConfigMethods.Sign.DecodeRequest(Capture.AutoConfig[0].Bytes));
        Assert.Equal(Capture.AutoConfig[0].Bytes, request.WrittenSpan.ToArray());
    }
}
