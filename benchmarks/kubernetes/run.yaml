# What the Job measures. Any key of "rvi config" can go here. Use the preset smoke for a first try.
preset: three-zones
topology: kubernetes
