using Google.Protobuf;
using Praetor.Http.Exchanges;

namespace Praetor.Http.Profiles;

/// <summary>
/// A profile in the format of pprof (github.com/google/pprof, proto/profile.proto), compressed with gzip: a value for
/// each name. Stacks have one frame, because the runtime does not record them in an executable that is compiled ahead
/// of time.
/// </summary>
/// <param name="Type">What is measured: <c>cpu</c>.</param>
/// <param name="Unit">The unit, such as <c>nanoseconds</c>.</param>
/// <param name="Samples">The values by name. Those that are 0 are left out.</param>
internal sealed record PprofProfile(string Type, string Unit, IReadOnlyList<(string Name, long Value)> Samples)
{
    /// <summary>The duration of the measurement.</summary>
    public TimeSpan Duration { get; init; }

    /// <summary>Encodes the profile in pprof's format, without the samples that are zero.</summary>
    public byte[] Encode(DateTimeOffset time)
    {
        var type = new Pprof.ValueType { Type = 1, Unit = 2 };
        var profile = new Pprof.Profile
        {
            StringTable = { "", Type, Unit },
            SampleType = { type },
            TimeNanos = (time - DateTimeOffset.UnixEpoch).Ticks * 100,
            DurationNanos = Duration.Ticks * 100,
            PeriodType = type,
            Period = 1,
        };
        foreach (var (name, value) in Samples.Where(static sample => sample.Value != 0))
        {
            // The index of the name also serves as the ID of its function and location.
            var id = (uint)profile.StringTable.Count;
            profile.StringTable.Add(name);
            profile.Sample.Add(new Pprof.Sample { LocationId = { id }, Value = { value } });
            profile.Location.Add(new Pprof.Location { Id = id, Line = { new Pprof.Line { FunctionId = id } } });
            profile.Function.Add(
                new Pprof.Function
                {
                    Id = id,
                    Name = id,
                    SystemName = id,
                }
            );
        }

        return GzipEncoder.EncodeWhole(profile.ToByteArray());
    }
}
