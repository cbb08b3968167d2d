using System.Text;
using Praetor.Foundation.Wire;
using Praetor.Registrator.Containers;
using Praetor.TestKit.Fuzzing;
using Xunit;

namespace Praetor.Registrator.Tests;

public sealed class EngineJsonTests
{
    [Fact]
    [FuzzTarget(typeof(EngineJson))]
    public void Decoder_survives_broken_inspections_of_containers() =>
        DecoderFuzz.Run<JsonFormatException>(
            [Encoding.UTF8.GetBytes(Scene.Recorded["two-ports"]["inspect"]!.ToJsonString())], // Each row has one.
            static bytes => Container.FromInspection(EngineJson.Parse(bytes))
        );
}
