using Praetor.Configuration.Build;
using Praetor.Foundation.Network;
using Praetor.TestKit.Configuration;
using Praetor.TestKit.Fuzzing;
using Xunit;

namespace Praetor.Configuration.Tests;

public sealed class AddressFuzzTests
{
    [Fact]
    [FuzzTarget(typeof(IPText))]
    public void Decoder_survives_broken_addresses_and_networks() =>
        DecoderFuzz.RunTexts(
            ["10.0.0.0/8", "[fe80::1%eth0]:64", "::ffff:10.0.0.1/96", "192.168.1.255"],
            static text =>
                IPText.TryParseNetwork(text, out _)
                | IPText.TryParse(text, out _)
                | IPText.TryParseEndPoint(text, out _)
        );

    [Fact]
    [FuzzTarget(typeof(AddressTemplates))]
    public void Decoder_survives_broken_templates()
    {
        var templates = new AddressTemplates(new ScriptedMachine());
        DecoderFuzz.RunTexts(
            [
                """{{- or (GetInterfaceIP `x`) (. | include "flags" "up|forwardable" | offset -1 | attr "address") | printf "%s:%d" 1 -}}""",
            ],
            text => templates.TryExpand(text, out _, out _)
        );
    }
}
